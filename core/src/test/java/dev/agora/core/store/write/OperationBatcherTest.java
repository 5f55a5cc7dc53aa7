package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's stamp on entries: the cluster's time, or no entry. */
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

    private CommitOutcome<Applied> submit(int id) throws Exception {
        Command command = new Command.PutSetting("colour", new byte[] {1});
        return batcher.submit(new Operation(new OperationId(0, id), AHEAD, command))
                .get(30, TimeUnit.SECONDS);
    }
}
