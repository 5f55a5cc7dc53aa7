package dev.agora.core.node.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminSink;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.StateDigest;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.blob.BlobCondition;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.Pin;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.row.Keys;
import dev.agora.core.wire.jmap.call.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two voters and a read-only replica in one process, verified from a front end. */
class VerificationTest {
    private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final RandomSource random = RandomSource.seeded(1);
    private final InProcessNodes wire = new InProcessNodes();
    private final List<RocksStore> stores = new ArrayList<>();
    private final List<DigestServer> servers = new ArrayList<>();
    private final Map<NodeId, BlobCondition> files = new ConcurrentHashMap<>();
    private final BlobId blob = BlobId.of(random.bytes(BlobId.BYTES));

    @BeforeEach
    void open() {
        for (NodeId node : NODES) {
            RocksStore store = RocksStore.open(directory.resolve("store-" + node), (_, _, _) -> {});
            stores.add(store);
            servers.add(new DigestServer(
                    store, (_, _) -> files.getOrDefault(node, BlobCondition.WHOLE), wire.of(node), Ticker.system()));
        }
        var target = new Command.Deliver.Target(new AccountId(1), "", Optional.empty(), new byte[0], new byte[0]);
        NewMessage large = new NewMessage(new Body.Stored(blob, 100_000), new byte[0], List.of());
        commit(random.operationId(), new Command.CreateAccount("ann@example.org", "hash"));
        commit(random.operationId(), new Command.Deliver(large, List.of(target)));
    }

    @AfterEach
    void close() {
        servers.forEach(DigestServer::close);
        stores.forEach(RocksStore::close);
    }

    @Test
    void findsReplicasOfOneLogTheSame() throws Exception {
        JsonNode verdict = verify(this::commit);

        assertThat(verdict.path("entry").asLong()).isEqualTo(3);
        assertThat(verdict.findValuesAsText("state")).containsExactly("same", "same", "same", "same");
        assertThat(verdict.findValuesAsText("blobs")).containsExactly("1", "1", "1");
    }

    @Test
    void ignoresWhatOneReplicaAppliesAfterTheMarker() throws Exception {
        JsonNode verdict = verify((marker, command) -> {
            commit(random.operationId(), setting("before"));
            CommitOutcome<Applied> marked = commit(marker, command);
            apply(stores.getFirst(), random.operationId(), setting("after"));
            apply(stores.getFirst(), marker, command);
            return marked;
        });

        assertThat(verdict.path("state").asText()).isEqualTo("same");
    }

    @Test
    void namesTheNodeAndTheTableOfARowThatDiffers() throws Exception {
        OperationId id = random.operationId();
        apply(stores.get(0), id, setting("right"));
        apply(stores.get(1), id, setting("wrong"));
        apply(stores.get(2), id, setting("right"));

        JsonNode verdict = verify(this::commit);

        assertThat(verdict.findValuesAsText("state")).containsExactly("different", "same", "different", "same");
        assertThat(verdict.at("/replicas/1/differingTables")).hasToString("[\"settings\"]");
    }

    @Test
    void takesNeitherOfTwoDifferingReplicasForRight() throws Exception {
        OperationId id = random.operationId();
        stores.forEach(store -> apply(store, id, setting("of " + stores.indexOf(store))));
        wire.cut.add(NODES.getLast());

        assertThat(verify(this::commit).findValuesAsText("state"))
                .containsExactly("different", "different", "different", "unchecked");
    }

    @Test
    void namesABlobThatAReplicaLacks() throws Exception {
        files.put(NODES.getLast(), BlobCondition.MISSING);

        JsonNode verdict = verify(this::commit);

        assertThat(verdict.findValuesAsText("state")).containsExactly("different", "same", "same", "different");
        assertThat(verdict.at("/replicas/2/firstBadBlobs/" + blob).asText()).isEqualTo("missing");
    }

    @Test
    void doesNotTakeASilentReplicaForTheSame() throws Exception {
        wire.cut.add(NODES.getFirst());

        assertThat(verify(this::commit).findValuesAsText("state"))
                .containsExactly("unchecked", "unchecked", "same", "same");
    }

    @Test
    void refusesASecondVerificationAndFinishesTheFirst() throws Exception {
        JsonNode verdict = verify((marker, command) -> {
            assertThatThrownBy(() -> verify(this::commit)).hasMessageContaining("another verification is under way");
            return commit(marker, command);
        });

        assertThat(verdict.path("state").asText()).isEqualTo("same");
    }

    @Test
    void freesTheReplicasWhenTheMarkerCannotBeWritten() {
        assertThatThrownBy(() -> verify((_, _) -> new CommitOutcome.NotLeader<>(Optional.empty())))
                .hasMessageContaining("takes none now");

        await().atMost(PATIENCE)
                .ignoreException(AdminException.class)
                .until(() -> verify(this::commit).path("state").asText().equals("same"));
    }

    @Test
    void givesUpWhenNobodyAsksAnyMore() throws Exception {
        OperationId marker = random.operationId();
        AtomicLong nanos = new AtomicLong();
        DigestRun run =
                new DigestRun(marker, stores.getFirst().pinAt(marker), (_, _) -> BlobCondition.WHOLE, nanos::get);
        commit(marker, setting("marker"));
        nanos.addAndGet(2 * DigestRun.PATIENCE.toNanos());

        run.start();

        await().atMost(PATIENCE).until(run::isOver);
        assertThat(run.ask(Duration.ZERO).has("problem")).isTrue();
    }

    @Test
    void failsToReadAPinOfAStoreThatWasReplaced() throws Exception {
        OperationId marker = random.operationId();
        try (Pin pin = stores.getFirst().pinAt(marker)) {
            commit(marker, setting("marker"));
            StateReader rows = pin.await(PATIENCE).orElseThrow();
            stores.getLast().checkpoint(directory.resolve("copy"));

            stores.getFirst().install(directory.resolve("copy"));

            assertThatThrownBy(() -> StateDigest.of(rows, () -> {})).isInstanceOf(StoreException.class);
        }
        assertThat(verify(this::commit).path("state").asText()).isEqualTo("same");
    }

    @Test
    void asksAgainAfterALostConnection() throws Exception {
        JsonNode verdict = verify(
                (marker, command) -> {
                    wire.cut.add(NODES.getFirst());
                    return commit(marker, command);
                },
                wire.cut::clear);

        assertThat(verdict.path("state").asText()).isEqualTo("same");
    }

    private JsonNode verify(BiFunction<OperationId, Command, CommitOutcome<Applied>> writer) throws Exception {
        return verify(writer, () -> {});
    }

    private JsonNode verify(BiFunction<OperationId, Command, CommitOutcome<Applied>> writer, Runnable afterRound)
            throws Exception {
        LogStatus status = new LogStatus(
                Optional.empty(),
                LogStatus.Role.NONE,
                Optional.empty(),
                1,
                0,
                NODES.subList(0, 2),
                NODES.subList(2, 3));
        return new Verification(() -> status, writer, wire.of(new NodeId(4)), random)
                .stream(Json.object(), new Reader(afterRound));
    }

    private CommitOutcome<Applied> commit(OperationId id, Command command) {
        stores.forEach(store -> apply(store, id, command));
        long index = stores.getFirst().appliedIndex();
        return new CommitOutcome.Committed<>(new Applied(new OperationResult.Done(), Position.NONE, index));
    }

    private static void apply(RocksStore store, OperationId id, Command command) {
        Entry entry = new Entry(Instant.EPOCH, List.of(new Operation(id, Instant.EPOCH, command)));
        store.apply(new AppliedEntry(1, store.appliedIndex() + 1), CommandCodec.encode(entry));
    }

    private static Command setting(String value) {
        return new Command.PutSetting("colour", Keys.text(value));
    }

    /** Reads all progress. */
    private record Reader(Runnable afterRound) implements AdminSink {
        @Override
        public boolean send(JsonNode item) {
            afterRound.run();
            return true;
        }

        @Override
        public void awaitClosed() {}
    }
}
