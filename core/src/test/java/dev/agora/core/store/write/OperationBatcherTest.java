package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.OperationId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.SingleNodeLog;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.wireformat.store.OperationRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which operations share an entry, and the leader's stamp on it: the cluster's time, or no entry. */
class OperationBatcherTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant AHEAD = NOW.plus(Duration.ofHours(1));

    @TempDir
    Path folder;

    private final AtomicReference<Optional<Instant>> confirmed = new AtomicReference<>(Optional.of(NOW));
    private final Lane lane = new Lane("batcher-test");
    private RocksStore store;
    private SingleNodeLog log;
    private OperationBatcher batcher;

    @BeforeEach
    void start() {
        store = RocksStore.open(folder.resolve("store"), (account, types, position) -> {});
        log = new SingleNodeLog(store);
        batcher = new OperationBatcher(
                new LogDestination(
                        log,
                        new Sources(
                                new WallClock() {
                                    @Override
                                    public Instant instant() {
                                        return AHEAD;
                                    }

                                    @Override
                                    public Optional<Instant> confirmed() {
                                        return confirmed.get();
                                    }
                                },
                                Ticker.system(),
                                RandomSource.seeded(1))),
                lane,
                Ticker.system());
    }

    @AfterEach
    void stop() {
        lane.close();
        store.close();
    }

    @Test
    void stampsTheClustersTimeWhateverTheClientsNodeSays() throws Exception {
        assertThat(submit(1)).isInstanceOf(CommitOutcome.Committed.class);

        Entry entry = CommandCodec.decode(log.entries.getFirst());
        assertThat(entry.time()).isEqualTo(NOW);
        assertThat(entry.operations().getFirst().at()).isEqualTo(AHEAD);
    }

    @Test
    void writesNothingWhileTheTimeIsNotConfirmed() throws Exception {
        confirmed.set(Optional.empty());
        assertThat(submit(1)).isInstanceOf(CommitOutcome.NotLeader.class);
        assertThat(log.entries).isEmpty();

        confirmed.set(Optional.of(NOW));

        assertThat(submit(1)).isInstanceOf(CommitOutcome.Committed.class);
    }

    @Test
    void sendsAnOperationOnceThatIsTriedAgainWhileItIsUnderWay() throws Exception {
        SlowDestination slow = new SlowDestination();
        batcher = new OperationBatcher(slow, lane, Ticker.system());
        var first = batcher.submit(operation(1, 1));
        await().atMost(Duration.ofSeconds(30)).until(() -> slow.batches.size() == 1);

        var again = batcher.submit(operation(1, 1));
        var other = batcher.submit(operation(2, 1));
        lane.execute(() -> slow.done.complete(null));

        CompletableFuture.allOf(first, again, other).get(30, TimeUnit.SECONDS);
        assertThat(slow.batches).containsExactly(1, 1);
        submit(1);
        assertThat(slow.batches).as("one that was answered is sent anew").hasSize(3);
    }

    @Test
    void boundsTheBytesOfABatchButNotThoseOfOneOperation() throws Exception {
        SlowDestination slow = new SlowDestination();
        slow.done.complete(null);
        int third = OperationBatcher.MAX_BATCH_BYTES / 3;

        new OperationBatcher(slow, lane, Ticker.system())
                .submit(List.of(operation(1, third), operation(2, third), operation(3, third), operation(4, 6 * third)))
                .getLast()
                .get(30, TimeUnit.SECONDS);

        assertThat(slow.batches).containsExactly(2, 1, 1);
    }

    /** Notes how many operations each batch has, and answers once it is told to. */
    private static final class SlowDestination implements OperationBatcher.Destination {
        final List<Integer> batches = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> done = new CompletableFuture<>();

        @Override
        public CompletionStage<List<CommitOutcome<Applied>>> send(List<OperationRecord> operations) {
            batches.add(operations.size());
            return done.thenApply(_ -> Collections.nCopies(operations.size(), new CommitOutcome.Unknown<>("slow")));
        }

        @Override
        public boolean involvesOtherNodes() {
            return false;
        }
    }

    private static Operation operation(int id, int bytes) {
        return new Operation(new OperationId(0, id), AHEAD, new Command.PutSetting("colour", new byte[bytes]));
    }

    private CommitOutcome<Applied> submit(int id) throws Exception {
        return batcher.submit(operation(id, 1)).get(30, TimeUnit.SECONDS);
    }
}
