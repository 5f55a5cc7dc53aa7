package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.Bodies;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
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
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which operations share an entry, and the leader's stamp on it: the cluster's time, or no entry. */
class OperationBatcherTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant AHEAD = NOW.plus(Duration.ofHours(1));

    private static final Command SMALL = new Command.PutSetting("colour", new byte[1]);
    private static final Command STEP = new Command.Continue(new AccountId(1), new OperationId(1, 1));
    private static final Command COPY = new Command.ChangeMessages(
            new AccountId(1), new MailboxId(1), UidSet.range(1, 9_000), new Command.Change.CopyTo(new MailboxId(1)));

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
                        new EntryStream(0),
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
        var first = batcher.submit(operation(1));
        await().atMost(Duration.ofSeconds(30)).until(() -> slow.batches.size() == 1);

        var again = batcher.submit(operation(1));
        var other = batcher.submit(operation(2));
        lane.execute(() -> slow.done.complete(null));

        CompletableFuture.allOf(first, again, other).get(30, TimeUnit.SECONDS);
        assertThat(slow.batches).containsExactly(1, 1);
        submit(1);
        assertThat(slow.batches).as("one that was answered is sent anew").hasSize(3);
    }

    @Test
    void boundsTheBytesOfABatchButNotThoseOfOneOperation() throws Exception {
        Command third = new Command.PutSetting("colour", new byte[OperationBatcher.MAX_BATCH_BYTES / 3]);
        Command huge = new Command.PutSetting("colour", new byte[2 * OperationBatcher.MAX_BATCH_BYTES]);

        assertThat(batchesOf(third, third, third, huge)).containsExactly(2, 1, 1);
    }

    /** 48 copies at once ended all three replicas. */
    @Test
    void givesBulkChangesAnEntryEachAndLetsOthersPass() throws Exception {
        assertThat(batchesOf(COPY, COPY, STEP, SMALL, SMALL)).containsExactly(3, 1, 1);
    }

    @Test
    void takesADeliveryToHundredsForABulkChange() throws Exception {
        var target = new Command.Deliver.Target(new AccountId(1), "", Optional.empty(), new byte[0], new byte[0]);
        Command toMany = new Command.Deliver(
                Bodies.take(BlobId.of(new byte[32]), new byte[1]), Collections.nCopies(500, target));

        assertThat(batchesOf(toMany, toMany, SMALL)).containsExactly(2, 1);
    }

    @Test
    void takesFewMailboxesWithASpecialUseIntoOneEntry() throws Exception {
        Command trash = new Command.CreateMailbox(new AccountId(1), "Bin", "trash");

        assertThat(batchesOf(Collections.nCopies(7, trash).toArray(Command[]::new)))
                .containsExactly(5, 2);
    }

    @Test
    void keepsTheBarrierBehindAllBulkChanges() throws Exception {
        assertThat(batchesOf(COPY, STEP, new Command.FormatVersion(LogFormats.FIRST)))
                .containsExactly(1, 1, 1);
    }

    @Test
    void putsNothingBeforeASwitchOfTheFormatInItsEntry() throws Exception {
        assertThat(batchesOf(SMALL, new Command.FormatVersion(LogFormats.CURRENT.highest()), SMALL))
                .containsExactly(1, 2);
    }

    @Test
    void boundsTheSmallChangesOfOneEntry() throws Exception {
        Command one = new Command.ChangeMessages(
                new AccountId(1), new MailboxId(1), UidSet.of(1), new Command.Change.Expunge());

        assertThat(batchesOf(Collections.nCopies(20, one).toArray(Command[]::new)))
                .containsExactly(14, 6);
    }

    @Test
    void letsManyUsersWhoEachChangeOneMessageShareAnEntry() throws Exception {
        assertThat(batchesOf(IntStream.rangeClosed(1, 80)
                        .mapToObj(account -> expunge(account, 1))
                        .toArray(Command[]::new)))
                .containsExactly(70, 10);
    }

    @Test
    void letsAccountsTakeTurnsWithTheirBulkChanges() throws Exception {
        SlowDestination slow = new SlowDestination();
        batcher = new OperationBatcher(slow, lane, Ticker.system());

        send(slow, COPY, COPY, COPY, expunge(2, 500));

        assertThat(slow.sent.get(1))
                .isEqualTo(CommandCodec.record(new Operation(new OperationId(0, 3), NOW, expunge(2, 500))));
    }

    @Test
    void takesOneOperationAtATimeOfAnAccountWhoseWorkWasUnexpected() throws Exception {
        SlowDestination slow = new SlowDestination();
        slow.outcome = new CommitOutcome.Committed<>(new Applied(new OperationResult.Done(), Position.NONE, 1, 600));
        AtomicLong now = new AtomicLong();
        batcher = new OperationBatcher(slow, lane, now::get);
        Command small = expunge(1, 1);

        send(slow, COPY);
        assertThat(send(slow, small, small, small))
                .as("a bulk change is no surprise")
                .containsExactly(3);
        assertThat(send(slow, small, small, small, expunge(2, 1))).containsExactly(2, 1, 1);
        send(slow, SMALL);
        now.addAndGet(Duration.ofMinutes(2).toNanos());
        assertThat(send(slow, small, small, small)).containsExactly(3);
    }

    private static Command expunge(int account, int messages) {
        return new Command.ChangeMessages(
                new AccountId(account), new MailboxId(1), UidSet.range(1, messages), new Command.Change.Expunge());
    }

    private List<Integer> batchesOf(Command... commands) throws Exception {
        SlowDestination slow = new SlowDestination();
        batcher = new OperationBatcher(slow, lane, Ticker.system());
        return send(slow, commands);
    }

    /** Returns the sizes of their batches. */
    private List<Integer> send(SlowDestination slow, Command... commands) throws Exception {
        slow.batches.clear();
        slow.done.complete(null);
        List<Operation> operations = IntStream.range(0, commands.length)
                .mapToObj(id -> new Operation(new OperationId(0, id), NOW, commands[id]))
                .toList();
        for (var outcome : batcher.submit(operations)) {
            outcome.get(30, TimeUnit.SECONDS);
        }
        return slow.batches;
    }

    /** Notes how many operations each batch has, and answers once it is told to. */
    private static final class SlowDestination implements OperationBatcher.Destination {
        final List<Integer> batches = new CopyOnWriteArrayList<>();
        final List<OperationRecord> sent = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> done = new CompletableFuture<>();
        volatile CommitOutcome<Applied> outcome = new CommitOutcome.Unknown<>("slow");

        @Override
        public CompletionStage<List<CommitOutcome<Applied>>> send(List<OperationRecord> operations) {
            batches.add(operations.size());
            sent.addAll(operations);
            return done.thenApply(_ -> Collections.nCopies(operations.size(), outcome));
        }

        @Override
        public boolean involvesOtherNodes() {
            return false;
        }
    }

    private static Operation operation(int id) {
        return new Operation(new OperationId(0, id), AHEAD, SMALL);
    }

    private CommitOutcome<Applied> submit(int id) throws Exception {
        return batcher.submit(operation(id)).get(30, TimeUnit.SECONDS);
    }
}
