package dev.agora.core.store.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Position;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.search.RemoteSearch;
import dev.agora.core.search.Words;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.core.wireformat.read.AwaitRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads of a node without rows of its own, from two replicas. */
class RemoteStoreTest {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** For tests that wait out half of the timeout, and must not run into the rest. */
    private static final Duration ROOMY = Duration.ofSeconds(4);

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final NodeId SELF = new NodeId(9);
    private static final AccountId ADA = new AccountId(1);

    private final InProcessNodes wire = new InProcessNodes();
    private final Choice choice = new Choice();
    private SingleNodeMail first;
    private SingleNodeMail second;
    private List<ReadServer> servers;
    private RemoteStore remote;

    @BeforeEach
    void start(@TempDir Path folder) {
        first = new SingleNodeMail(folder.resolve("1"));
        second = new SingleNodeMail(folder.resolve("2"));
        connect(TIMEOUT);
    }

    private void connect(Duration timeout) {
        servers = List.of(
                new ReadServer(first.store, first.store::history, wire.of(new NodeId(1)), timeout),
                new ReadServer(second.store, second.store::history, wire.of(new NodeId(2)), timeout));
        remote = new RemoteStore(choice, wire.of(SELF), timeout, Ticker.system(), 7);
    }

    /** For tests in which nothing may expire, however long the machine pauses. */
    private void bePatient() {
        reconnect(LONG);
    }

    private void reconnect(Duration timeout) {
        remote.close();
        servers.forEach(ReadServer::close);
        connect(timeout);
    }

    @AfterEach
    void stop() {
        remote.close();
        servers.forEach(ReadServer::close);
        first.close();
        second.close();
    }

    @Test
    void aReadSeesOneMomentThoughItsRowsAreAskedForOneByOne() {
        bePatient();
        first.write(new Command.CreateAccount("ada@example.org", "hash"));

        List<Integer> counts = remote.read(reads -> {
            int before = reads.ofEachAccount(row -> row).size();
            first.write(new Command.CreateAccount("bob@example.org", "hash"));
            return List.of(before, reads.ofEachAccount(row -> row).size());
        });

        assertThat(counts).containsExactly(1, 1);
        List<String> addresses = remote.read(reads -> reads.ofEachAccount(StoredAccount::address));
        assertThat(addresses).hasSize(2);
    }

    /** The first replica works for longer than a read is tried, and then freezes. */
    @Test
    void waitsForASlowQuestionUntilItsReplicaFallsSilent() {
        reconnect(Duration.ofMillis(200));
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        wire.of(new NodeId(1)).serve("find", (_, _) -> never.join());
        wire.of(new NodeId(2)).serve("find", (_, _) -> new byte[] {2});
        CompletableFuture<byte[]> answer =
                CompletableFuture.supplyAsync(() -> remote.ask("find", new byte[0]), Thread::startVirtualThread);
        try {
            await().atMost(LONG).until(() -> choice.asked.get() > 10);
            assertThat(choice.failed).isEmpty();

            choice.silent.add(new NodeId(1));

            assertThat(answer).succeedsWithin(LONG).isEqualTo(new byte[] {2});
        } finally {
            never.complete(new byte[0]);
        }
    }

    @Test
    void givesTheSearchIndexTimeThoughNobodyWaitsForNewMail() {
        reconnect(ROOMY);
        RemoteSearch.serve(wire.of(new NodeId(1)), first.search, first.store);
        RemoteSearch.serve(wire.of(new NodeId(2)), second.search, second.store);
        wire.eachKibibyte = Duration.ofMillis(100);
        Words kibibyte = new Words(Words.Field.TEXT, "r".repeat(1024));

        assertThatCode(() -> new RemoteSearch(remote).holding(ADA, kibibyte, Duration.ZERO))
                .doesNotThrowAnyException();
    }

    @Test
    void passesOverEachReplicaOnlyOnceForACallThatAllFail() {
        for (int node = 1; node <= 2; node++) {
            wire.of(new NodeId(node)).serve("find", (_, _) -> {
                throw new RpcException(RpcException.Kind.FAILED, "the index is damaged", null);
            });
        }
        bePatient();

        assertThatThrownBy(() -> remote.ask("find", new byte[0]))
                .isInstanceOf(StoreUnreachableException.class)
                .hasMessageContaining("the index is damaged");
        assertThat(choice.failed).hasSize(2);
    }

    @Test
    void aLongListComesInPortionsAndWhole() {
        bePatient();
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        IntStream.range(0, 300).forEach(number -> first.write(new Command.CreateMailbox(ADA, "Folder " + number)));

        assertThat(remote.read(reads -> reads.mailboxes(ADA)).stream().map(StoredMailbox::id))
                .containsExactlyElementsOf(first.store.read(reads -> reads.mailboxes(ADA)).stream()
                        .map(StoredMailbox::id)
                        .toList())
                .hasSizeGreaterThan(300);
        boolean hasChildren = remote.read(reads -> reads.hasChildren(ADA, new MailboxId(1)));
        assertThat(hasChildren).isFalse();
    }

    @Test
    void whenItsReplicaDiesAReadBeginsAgainOnAnother() {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        second.log.submit(first.log.entries.getFirst());

        List<String> found = remote.read(reads -> {
            reads.hasAccounts();
            wire.cut.add(new NodeId(1));
            return reads.ofEachAccount(StoredAccount::address);
        });

        assertThat(found).containsExactly("ada@example.org");
        assertThat(choice.failed).contains(new NodeId(1));
    }

    @Test
    void asksNoReplicaThatFellSilentWhileTheReadWaited() {
        bePatient();
        AtomicLong nanos = new AtomicLong();
        remote.close();
        remote = new RemoteStore(choice, wire.of(SELF), LONG, nanos::incrementAndGet, 7);
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        second.log.submit(first.log.entries.getFirst());

        List<String> found = remote.read(waiting -> {
            waiting.hasAccounts();
            wire.of(new NodeId(1)).serve(ReadServer.READ, (_, _) -> {
                nanos.addAndGet(LONG.toNanos());
                throw new RpcException(RpcException.Kind.UNKNOWN, "no answer in time", null);
            });
            var _ = remote.read(MailReads::hasAccounts);
            return waiting.ofEachAccount(StoredAccount::address);
        });

        assertThat(found).containsExactly("ada@example.org");
        assertThat(choice.failed).containsExactly(new NodeId(1));
    }

    @Test
    void aReplicaThatLacksWhatThisNodeHasSeenIsPassedOver() {
        reconnect(ROOMY);
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        assertThat(remote.read(MailReads::hasAccounts)).isTrue();

        choice.now = new NodeId(2);
        choice.committed = OptionalLong.of(first.store.appliedIndex());

        assertThat(remote.read(MailReads::hasAccounts)).isTrue();
        assertThat(choice.failed).contains(new NodeId(2));
        assertThat(remote.wentBack()).isNotDone();
    }

    @Test
    void asksToStartAgainWhenTheClusterLacksWhatItSaw() {
        reconnect(ROOMY);
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        assertThat(remote.read(MailReads::hasAccounts)).isTrue();
        choice.now = new NodeId(2);
        choice.committed = OptionalLong.of(second.store.appliedIndex());

        var _ = remote.read(MailReads::hasAccounts);

        assertThat(remote.wentBack()).succeedsWithin(LONG).asString().contains("went back");
    }

    @Test
    void asksToStartAgainInANewEpoch() {
        bePatient();
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        assertThat(remote.read(MailReads::hasAccounts)).isTrue();
        assertThat(remote.wentBack()).isNotDone();

        first.store.beginEpoch(7, Instant.EPOCH);
        assertThat(remote.read(MailReads::hasAccounts)).isTrue();

        assertThat(remote.wentBack()).isDone();
    }

    @Test
    void keepsItsSnapshotWhileAReadIsBusyElsewhere() {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        second.log.submit(first.log.entries.getFirst());

        List<StoredAccount> found = remote.read(reads -> {
            reads.hasAccounts();
            await().pollDelay(TIMEOUT.multipliedBy(2)).until(() -> true);
            return reads.ofEachAccount(row -> row);
        });

        assertThat(found).hasSize(1);
    }

    @Test
    void blamesNoReplicaForASnapshotThatExpired() {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        AtomicInteger tries = new AtomicInteger();

        List<StoredAccount> found = remote.read(reads -> {
            reads.hasAccounts();
            if (tries.incrementAndGet() == 1) {
                wire.cut.add(new NodeId(1));
                await().pollDelay(TIMEOUT.multipliedBy(2)).until(() -> true);
                wire.cut.clear();
            }
            return reads.ofEachAccount(row -> row);
        });

        assertThat(found).hasSize(1);
        assertThat(choice.failed).isEmpty();
    }

    @Test
    void keepsASnapshotForAsLongAsTheFrontEndsTimeout() {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        remote.close();
        remote = new RemoteStore(choice, wire.of(SELF), LONG, Ticker.system(), 7);
        AtomicInteger tries = new AtomicInteger();

        List<StoredAccount> found = remote.read(reads -> {
            reads.hasAccounts();
            tries.incrementAndGet();
            await().pollDelay(TIMEOUT.multipliedBy(2)).until(() -> true);
            return reads.ofEachAccount(row -> row);
        });

        assertThat(found).hasSize(1);
        assertThat(tries).hasValue(1);
    }

    @Test
    void aWriteIsShownByTheNextReadOfAnyReplica() {
        bePatient();
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        choice.now = new NodeId(2);
        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
                .execute(() -> second.log.submit(first.log.entries.getFirst()));

        assertThat(remote.awaitApplied(1, TIMEOUT)).isTrue();

        assertThat(remote.read(MailReads::hasAccounts)).isTrue();
        assertThat(choice.failed).isEmpty();
    }

    @Test
    void whoWaitsForAPositionIsToldOnceTheReplicaShowsIt() throws Exception {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        Position next = new Position(remote.applied(ADA).value() + 1);
        CompletableFuture<Boolean> told = new CompletableFuture<>();

        remote.whenApplied(ADA, next, () -> told.complete(remote.applied(ADA).value() >= next.value()));
        assertThat(told).isNotDone();
        first.write(new Command.CreateMailbox(ADA, "New"));

        assertThat(told.get(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void tellsOfAPositionThoughItsReplicaNeverAppliesIt() {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        second.log.submit(first.log.entries.getFirst());
        first.write(new Command.CreateMailbox(ADA, "New"));
        Position next = first.store.applied(ADA);
        choice.now = new NodeId(2);
        choice.committed = OptionalLong.of(first.store.appliedIndex());
        CompletableFuture<Position> shown = new CompletableFuture<>();

        remote.whenApplied(ADA, next, () -> shown.complete(remote.applied(ADA)));

        assertThat(shown).succeedsWithin(LONG).isEqualTo(next);
    }

    @Test
    void stopsWaitingForAPositionThatTheClusterLacks() {
        reconnect(ROOMY);
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        choice.committed = OptionalLong.of(first.store.appliedIndex());
        CompletableFuture<Boolean> over = new CompletableFuture<>();

        remote.whenApplied(ADA, new Position(remote.applied(ADA).value() + 1), () -> over.complete(true));

        assertThat(over).succeedsWithin(LONG);
        assertThat(choice.failed).isEmpty();
    }

    @Test
    void givesUpAWriteAsUnknownWhenNoReplicaAnswers() {
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        assertThat(remote.read(MailReads::hasAccounts)).isTrue();
        first.log.outcomes.addAll(Collections.nCopies(1000, new CommitOutcome.Unknown<>("the leader is silent")));
        choice.now = null;
        OperationWriter.Times times = new OperationWriter.Times(Duration.ofMillis(50), Duration.ofMillis(50));
        CompletableFuture<Boolean> resync = new CompletableFuture<>();

        try (OperationWriter writer =
                new OperationWriter(first.log, wire.of(SELF), SELF, remote, times, Sources.system())) {
            writer.onUnknown(() -> resync.complete(true));

            assertThat(writer.commit(new Command.CreateMailbox(ADA, "New"))).isInstanceOf(CommitOutcome.Unknown.class);
        }
        assertThat(resync).isDone();
    }

    @Test
    void endsWithoutAFailureWhenItsCallerGivesUp() {
        AwaitRequest request = AwaitRequest.newBuilder()
                .setAccount(ADA.value())
                .setPosition(1)
                .setMillis((int) LONG.toMillis())
                .build();
        Thread.currentThread().interrupt();

        byte[] answer = wire.handle(new NodeId(1), ReadServer.AWAIT, request.toByteArray());

        assertThat(Thread.interrupted()).isTrue();
        assertThat(answer).isEmpty();
    }

    @Test
    void withoutAnyReplicaItsOwnEmptyStoreIsReadAtFirstAndLaterNothing() {
        choice.now = null;
        assertThat(remote.read(MailReads::hasAccounts)).isFalse();

        choice.now = new NodeId(1);
        first.write(new Command.CreateAccount("ada@example.org", "hash"));
        assertThat(remote.read(MailReads::hasAccounts)).isTrue();

        choice.now = null;
        assertThatThrownBy(() -> remote.read(MailReads::hasAccounts))
                .isInstanceOf(StoreUnreachableException.class)
                .hasMessageContaining("no replica");
    }

    @Test
    void asksToStartAgainWhenALongerLogHasOtherEntriesThanItSaw() {
        reconnect(ROOMY);
        for (SingleNodeMail replica : List.of(first, second)) {
            replica.write(new Command.FormatVersion(LogFormats.RUN_DIGESTS));
            replica.write(new Command.CreateAccount(replica == first ? "ada@example.org" : "eve@example.org", "hash"));
        }
        second.write(new Command.CreateAccount("bob@example.org", "hash"));
        var _ = remote.read(MailReads::hasAccounts);
        var _ = remote.read(MailReads::hasAccounts);
        assertThat(remote.wentBack()).isNotDone();
        choice.now = new NodeId(2);

        var _ = remote.read(MailReads::hasAccounts);

        assertThat(remote.wentBack()).succeedsWithin(LONG).asString().contains("other entries");
    }

    @Test
    void scansAMegabyteOverANarrowLink() {
        IntStream.range(0, 60).forEach(n -> first.write(new Command.PutSetting("big/" + n, new byte[16_384])));
        first.log.entries.forEach(second.log::submit);
        wire.eachKibibyte = Duration.ofNanos(600_000);

        int count = remote.read(reads -> reads.settings("big/").size());

        assertThat(count).isEqualTo(60);
    }

    /** Takes the other one of two when one fails. */
    private static final class Choice implements RemoteStore.Replicas {
        private final List<NodeId> failed = new CopyOnWriteArrayList<>();
        private final List<NodeId> silent = new CopyOnWriteArrayList<>();
        private final AtomicInteger asked = new AtomicInteger();
        private volatile @Nullable NodeId now = new NodeId(1);
        private volatile OptionalLong committed = OptionalLong.empty();

        @Override
        public OptionalLong committed() {
            return committed;
        }

        @Override
        public Optional<NodeId> node() {
            return Optional.ofNullable(now);
        }

        @Override
        public boolean answers(NodeId replica) {
            asked.incrementAndGet();
            return !silent.contains(replica);
        }

        @Override
        public void failed(NodeId replica) {
            failed.add(replica);
            now = new NodeId(3 - replica.value());
        }
    }
}
