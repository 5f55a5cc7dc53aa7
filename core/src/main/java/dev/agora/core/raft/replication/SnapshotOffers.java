package dev.agora.core.raft.replication;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.wireformat.raft.KeptFiles;
import dev.agora.core.wireformat.raft.SnapshotOffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a follower which files of a snapshot it has already, so that the leader sends only the others. {@link IncomingSnapshots} answers. Called by the
 * thread that sends to that follower, and blocks it for at most {@code timeout} and the patience of {@code check}.
 */
public record SnapshotOffers(NodeRpc rpc, Duration timeout, SnapshotCheck check) {
    private static final Logger log = LoggerFactory.getLogger(SnapshotOffers.class);

    /**
     * The part of {@code snapshot} that the follower lacks; at least one file, which Ratis needs to end a transfer.
     *
     * @throws IllegalStateException when the follower does not answer, or the snapshot is not known to be sound; Ratis then tries again
     */
    SnapshotInfo remainder(NodeId follower, String transfer, SnapshotInfo snapshot) {
        List<FileInfo> files = snapshot.getFiles();
        SnapshotOffer.Builder offer = SnapshotOffer.newBuilder().setTransfer(transfer);
        files.stream()
                .skip(1)
                .filter(file -> file.getFileSize() > LogApplier.MOST_CHANGING_BYTES)
                .forEach(file -> offer.putStamps(name(file), stamp(file)));
        Set<String> kept = ask(follower, offer.build());
        if (!check.awaitSound(snapshot)) {
            throw new IllegalStateException("snapshot " + snapshot.getTermIndex() + " is not known to be sound");
        }
        if (!kept.isEmpty()) {
            log.info(
                    "the copy of the store to node {} resumes: it has {} of {} files",
                    follower,
                    kept.size(),
                    files.size());
        }
        return new FileListSnapshotInfo(
                files.stream().filter(file -> !kept.contains(name(file))).toList(), snapshot.getTermIndex());
    }

    private Set<String> ask(NodeId follower, SnapshotOffer offer) {
        try {
            byte[] answer = rpc.call(follower, IncomingSnapshots.OFFER, offer.toByteArray(), timeout)
                    .toCompletableFuture()
                    .join();
            return Set.copyOf(KeptFiles.parseFrom(answer).getNamesList());
        } catch (CompletionException | InvalidProtocolBufferException unanswered) {
            throw new IllegalStateException("node " + follower + " did not say which files it has", unanswered);
        }
    }

    /** Tells a file from others of its name that this node has had. Each snapshot links the store's files, so the stamp outlasts snapshots, terms and restarts. */
    private static String stamp(FileInfo file) {
        return file.getFileSize() + "-" + file.getPath().toFile().lastModified();
    }

    private static String name(FileInfo file) {
        return String.valueOf(file.getPath().getFileName());
    }
}
