package dev.agora.core.store.blob;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One node of {@link BlobsTest}: its store, its files, and a log that only says who votes. */
final class BlobNode implements ReplicatedLog {
    final RocksStore store;
    final BlobFiles files;
    private final OperationWriter writer;
    final Blobs.Replica replica;
    final Blobs blobs;
    volatile List<NodeId> voters = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
    volatile List<NodeId> formerVoters = List.of();

    BlobNode(Path directory, InProcessNodes wire, NodeId self, Duration callTimeout, Duration silence)
            throws IOException {
        this(directory, wire, self, callTimeout, silence, Ticker.system());
    }

    BlobNode(Path directory, InProcessNodes wire, NodeId self, Duration callTimeout, Duration silence, Ticker ofFiles)
            throws IOException {
        this(
                directory,
                wire,
                self,
                new BlobSettings(
                        callTimeout,
                        silence,
                        self.value() == 1 ? Duration.ofMillis(100) : Duration.ofSeconds(20),
                        Duration.ofHours(1),
                        Duration.ofHours(1),
                        Duration.ofHours(1),
                        20_000),
                ofFiles);
    }

    BlobNode(Path directory, InProcessNodes wire, NodeId self, BlobSettings settings, Ticker ofFiles)
            throws IOException {
        this.store = RocksStore.open(directory.resolve("store-" + self), (account, types, position) -> {});
        this.files = BlobFiles.open(directory.resolve("blobs-" + self), ofFiles);
        Sources sources = Sources.system();
        OperationWriter.Times times = new OperationWriter.Times(Duration.ofSeconds(1), Duration.ofSeconds(1));
        this.writer = new OperationWriter(this, wire.of(self), self, store, times, sources);
        this.replica = new Blobs.Replica(self, store, store, this, wire.of(self), writer, Optional.empty());
        this.blobs = new Blobs(
                files,
                replica,
                settings,
                new Sources(WallClock.system(), Ticker.system(), RandomSource.seeded(self.value())),
                () -> status().replicas().contains(self));
        store.onBlobs(blobs);
        blobs.start();
        apply(new Command.CreateAccount("u", "hash"));
    }

    boolean keep(byte[] content) throws IOException {
        Path file = blobs.newTemporary();
        Files.write(file, content);
        BlobId digest = BlobFiles.digest(file);
        try {
            return blobs.keep(file, digest, content.length);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Applies an entry that names a blob. */
    void name(LargeBlob blob) {
        var target = new Command.Deliver.Target(new AccountId(1), "", Optional.empty(), new byte[0], new byte[0]);
        NewMessage message = new NewMessage(new Body.Stored(blob.blob(), blob.octets()), new byte[0], List.of());
        apply(new Command.Deliver(message, List.of(target)));
    }

    private void apply(Command command) {
        Operation operation = new Operation(RandomSource.secure().operationId(), Instant.EPOCH, command);
        store.apply(
                new LogApplier.AppliedEntry(1, store.lastApplied().index() + 1),
                CommandCodec.encode(new Entry(Instant.EPOCH, List.of(operation))));
    }

    void close() {
        blobs.close();
        writer.close();
        store.close();
    }

    @Override
    public CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry) {
        return CompletableFuture.completedFuture(new CommitOutcome.NotLeader<>(Optional.empty()));
    }

    @Override
    public CompletionStage<CommitOutcome<Long>> readIndex() {
        return CompletableFuture.completedFuture(new CommitOutcome.NotLeader<>(Optional.empty()));
    }

    @Override
    public LogStatus status() {

        return new LogStatus(
                Optional.empty(),
                LogStatus.Role.FOLLOWER,
                Optional.empty(),
                1,
                store.appliedIndex(),
                voters,
                List.of(),
                formerVoters);
    }
}
