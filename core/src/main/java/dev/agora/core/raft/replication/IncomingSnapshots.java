package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.CheckpointStorage;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wireformat.raft.KeptFiles;
import dev.agora.core.wireformat.raft.SnapshotOffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Keeps the whole files of a snapshot that a leader sends, so that a transfer which is broken off can resume, and removes the rest of such a transfer.
 * Ratis does neither. It writes each transfer to {@code snapshot-ID} in the group's folder {@code tmp}; a whole file gets a second name in
 * {@code whole-TERM} there. Within one term all snapshots are of one store, whose large files never change. Safe for all threads. See docs/adr/0062.
 */
public final class IncomingSnapshots {
    /** The name under which Ratis hands it to its server. */
    static final String PARAMETER = "agora.incoming-snapshots";

    static final String OFFER = "raft-snapshot-offer";

    /** When no chunk has come for so long, what is left of a transfer is removed. */
    static final Duration PATIENCE = Duration.ofHours(1);

    private final Ticker ticker;
    private volatile Promise promise = new Promise("", List.of()); // Set by the call that answers an offer.
    private String current = "";
    private long usedNanos;

    /** The files that this node has said to have for a transfer. */
    private record Promise(String transfer, List<String> names) {}

    /** The ticker measures how long a transfer has been abandoned. */
    public IncomingSnapshots(Ticker ticker) {
        this.ticker = ticker;
        this.usedNanos = ticker.nanos();
    }

    /** The folder in which Ratis receives snapshots. */
    static Path folder(RaftServer.Division division) {
        return division.getRaftStorage().getStorageDir().getTmpDir().toPath();
    }

    /** Answers the offers of leaders from now on. */
    public void serve(NodeRpc rpc, RatisLog ratis) {
        rpc.serveRecords(OFFER, SnapshotOffer.parser(), (_, offer) -> {
            RaftServer.Division division = ratis.division();
            List<String> kept = division == null ? List.of() : answer(folder(division), offer);
            return KeptFiles.newBuilder().addAllNames(kept).build();
        });
    }

    /** The names of the offered files that are here. Does not wait for a chunk that is being written. */
    List<String> answer(Path folder, SnapshotOffer offer) {
        Path whole = whole(folder, offer.getTerm());
        List<String> names = offer.getFilesMap().entrySet().stream()
                .filter(file -> whole.resolve(file.getKey()).toFile().length() == file.getValue())
                .map(Map.Entry::getKey)
                .toList();
        promise = new Promise(offer.getTransfer(), names);
        return names;
    }

    /**
     * Has Ratis take one chunk. Blocks.
     *
     * @throws IOException when the disk fails, or the transfer cannot become whole; the leader then begins another one
     */
    synchronized InstallSnapshotReplyProto take(
            Path folder,
            InstallSnapshotRequestProto request,
            CheckedFunction<InstallSnapshotRequestProto, InstallSnapshotReplyProto, IOException> ratis)
            throws IOException {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        Path whole = whole(folder, request.getLeaderTerm());
        Path target = folder.resolve("snapshot-" + chunk.getRequestId())
                .resolve(CheckpointStorage.name(
                        chunk.getTermIndex().getTerm(), chunk.getTermIndex().getIndex()));
        usedNanos = ticker.nanos();
        if (chunk.getRequestIndex() == 0) {
            begin(chunk.getRequestId(), folder, whole, target);
        } else if (!chunk.getRequestId().equals(current)) {
            throw new IOException("the transfer " + chunk.getRequestId() + " of a snapshot is over");
        }
        InstallSnapshotReplyProto reply = ratis.apply(request);
        if (chunk.getDone()) {
            discard(folder);
        } else if (reply.getResult() == InstallSnapshotResult.SUCCESS) {
            for (FileChunkProto part : chunk.getFileChunksList()) {
                if (part.getDone()) {
                    keep(target.resolve(Path.of(part.getFilename()).getFileName()), whole);
                }
            }
        }
        return reply;
    }

    /** Removes what a transfer has left that nobody resumed. To be called now and then. */
    synchronized void expire(Path folder) throws IOException {
        if (ticker.nanos() - usedNanos > PATIENCE.toNanos()) {
            discard(folder);
        }
    }

    private void begin(String transfer, Path folder, Path whole, Path target) throws IOException {
        Promise promised = promise;
        if (!transfer.equals(promised.transfer())) {
            throw new IOException("this node does not know which files the transfer " + transfer + " leaves out");
        }
        current = "";
        Files.createDirectories(whole);
        deleteAllBut(folder, Set.of(String.valueOf(whole.getFileName())));
        deleteAllBut(whole, Set.copyOf(promised.names()));
        Files.createDirectories(target);
        for (String name : promised.names()) {
            Files.createLink(target.resolve(name), whole.resolve(name));
        }
        current = transfer;
    }

    /** The file is on disk before it gets its second name, so a power failure leaves no file under that name that is not whole. */
    private static void keep(Path file, Path whole) throws IOException {
        DurableFiles.sync(file);
        Files.createLink(whole.resolve(file.getFileName()), file);
    }

    private void discard(Path folder) throws IOException {
        current = "";
        DurableFiles.deleteTree(folder);
    }

    private static void deleteAllBut(Path folder, Set<String> names) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                if (!names.contains(String.valueOf(entry.getFileName()))) {
                    DurableFiles.deleteTree(entry);
                }
            }
        }
    }

    private static Path whole(Path folder, long term) {
        return folder.resolve("whole-" + term);
    }
}
