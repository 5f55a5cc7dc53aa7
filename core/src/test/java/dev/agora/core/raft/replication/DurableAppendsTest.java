package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.TestRaftConfig;
import dev.agora.core.raft.log.LogCache;
import dev.agora.core.raft.log.LogFailure;
import dev.agora.core.runtime.Ticker;
import dev.agora.spi.tck.TestContext;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower of Ratis with a real log, whose disk stalls when it is told to. The test plays the leader. */
class DurableAppendsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);
    private static final long FULL = PeerServer.BACKLOG_BYTES >> 20;
    private static final RaftGroupId GROUP = RaftGroupId.randomId();
    private static final RaftPeer LEADER =
            RaftPeer.newBuilder().setId("leader").setAddress("127.0.0.1:1").build();
    private static final RaftPeer FOLLOWER =
            RaftPeer.newBuilder().setId("follower").setAddress("127.0.0.1:2").build();

    private final Disk disk = new Disk();
    private RaftServer ratis;
    private RaftServer durable;

    /** Ratis asks the state machine before it flushes or truncates, and waits for the answer. */
    private static final class Disk extends BaseStateMachine implements LogFailure {
        private volatile boolean hasLogFailed;
        private volatile long flushing;
        private volatile CompletableFuture<Void> done = CompletableFuture.completedFuture(null);

        private final CompletableFuture<Void> applies = new CompletableFuture<>();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            applies.join();
            return super.applyTransaction(transaction);
        }

        void stall() {
            done = new CompletableFuture<>();
        }

        void resume() {
            done.complete(null);
        }

        @Override
        public CompletableFuture<Void> flush(long index) {
            flushing = index;
            return done;
        }

        @Override
        public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
            hasLogFailed = true;
        }

        @Override
        public boolean hasLogFailed() {
            return hasLogFailed;
        }

        @Override
        public CompletableFuture<Void> truncate(long index) {
            return done;
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        RaftConfig settings = TestRaftConfig.timeouts(Duration.ofHours(1), LONG, CALL_TIMEOUT);
        RaftProperties properties =
                RatisProperties.properties(settings, new HostPort("127.0.0.1", TestContext.freePort()), folder);
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.GRPC);
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                properties, TimeDuration.valueOf(CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        ratis = RaftServer.newBuilder()
                .setServerId(FOLLOWER.getId())
                .setGroup(RaftGroup.valueOf(GROUP, LEADER, FOLLOWER))
                .setOption(StartupOption.FORMAT)
                .setStateMachine(disk)
                .setProperties(properties)
                .build();
        ratis.start();
        durable = PeerServer.around(ratis, new IncomingSnapshots(Ticker.system()));
        assertConfirms(durable.appendEntriesAsync(entry(1, 0)), 0);
    }

    @AfterEach
    void stop() throws IOException {
        disk.applies.complete(null);
        disk.resume();
        ratis.close();
    }

    /** When this fails, Ratis is mended and {@link DurableAppends} may be superfluous. */
    @Test
    void ratisByItselfConfirmsAnEntryThatComesAgainBeforeItIsOnDisk() throws IOException {
        disk.stall();
        CompletableFuture<AppendEntriesReplyProto> first = ratis.appendEntriesAsync(entry(1, 1));

        assertConfirms(ratis.appendEntriesAsync(entry(1, 1)), 1);
        assertThat(first).isNotDone();
        assertThat(ratis.getDivision(GROUP).getRaftLog().getFlushIndex()).isZero();
    }

    @Test
    void anEntryThatComesAgainIsConfirmedOnlyOnceItIsOnDisk() throws IOException {
        disk.stall();
        CompletableFuture<AppendEntriesReplyProto> first = durable.appendEntriesAsync(entry(1, 1));

        assertGivesUp(durable.appendEntriesAsync(entry(1, 1)));
        CompletableFuture<AppendEntriesReplyProto> again = durable.appendEntriesAsync(entry(1, 1));
        disk.resume();
        assertConfirms(first, 1);
        assertConfirms(again, 1);
    }

    @Test
    void theFlushOfAReplacedEntryDoesNotCountForTheOneInItsPlace() throws IOException {
        assertConfirms(durable.appendEntriesAsync(entry(1, 1)), 1);
        disk.stall();
        CompletableFuture<AppendEntriesReplyProto> first = durable.appendEntriesAsync(entry(2, 1));

        assertGivesUp(durable.appendEntriesAsync(entry(2, 1)));
        assertThat(ratis.getDivision(GROUP).getRaftLog().getFlushIndex())
                .as("still that of the old entry")
                .isOne();
        disk.resume();
        assertConfirms(first, 1);
        assertConfirms(durable.appendEntriesAsync(entry(2, 1)), 1);
    }

    @Test
    void confirmsNoEntryThatWaitedBehindAFlushWhichFailed() throws IOException {
        assertConfirms(durable.appendEntriesAsync(entry(1, 1)), 1);
        assertConfirms(durable.appendEntriesAsync(entry(1, 2)), 2);
        disk.stall();
        var _ = durable.appendEntriesAsync(entry(1, 3));
        await().atMost(LONG).until(() -> disk.flushing == 3);
        CompletableFuture<AppendEntriesReplyProto> replacing = durable.appendEntriesAsync(
                entry(2, 1).toBuilder().setLeaderCommit(1).build());

        disk.done.completeExceptionally(new IOException("Input/output error"));

        assertThat(replacing).failsWithin(LONG).withThrowableThat().withMessageContaining("entry 1 may not be on disk");
        assertThat(ratis.getDivision(GROUP).getRaftLog().getLastCommittedIndex())
                .isLessThan(1);
    }

    @Test
    void aHeartbeatCommitsNoEntryWhoseTruncationIsNotOnDisk() throws IOException {
        assertConfirms(durable.appendEntriesAsync(entry(1, 1)), 1);
        disk.stall();
        var replacing = durable.appendEntriesAsync(entry(2, 1));
        RaftLog log = ratis.getDivision(GROUP).getRaftLog();
        var heartbeat = entry(2, 1).toBuilder()
                .clearEntries()
                .setPreviousLog(TermIndex.valueOf(2, 1).toProto())
                .setLeaderCommit(1)
                .build();

        assertThat(durable.appendEntriesAsync(heartbeat)).succeedsWithin(LONG);
        assertThat(log.getLastCommittedIndex()).isLessThan(1);

        disk.resume();
        assertConfirms(replacing, 1);
        assertThat(durable.appendEntriesAsync(heartbeat)).succeedsWithin(LONG);
        assertThat(log.getLastCommittedIndex()).isOne();
    }

    /** Else all later replies of its stream would wait behind it. */
    @Test
    void aHeartbeatFailsARequestThatAFailedLogWillNeverAnswer() throws IOException {
        disk.stall();
        var abandoned = durable.appendEntriesAsync(entry(1, 1));
        var heartbeat = entry(1, 1).toBuilder().clearEntries().build();
        assertThat(durable.appendEntriesAsync(heartbeat)).succeedsWithin(LONG);
        assertThat(abandoned).isNotDone();

        disk.hasLogFailed = true;
        var _ = durable.appendEntriesAsync(heartbeat);

        assertThat(abandoned).isCompletedExceptionally();
    }

    @Test
    void aTruncationThatRatisRefusesHoldsNoLaterEntryBack() throws IOException {
        assertConfirms(durable.appendEntriesAsync(entry(1, 1)), 1);
        AppendEntriesRequestProto unsound =
                entry(2, 1).toBuilder().setLeaderTerm(1).build();

        assertThat(durable.appendEntriesAsync(unsound)).failsWithin(LONG);

        assertConfirms(durable.appendEntriesAsync(entry(2, 1)), 1);
    }

    @Test
    void aSnapshotWaitsUntilItsLastEntryIsOnDisk() throws IOException {
        RaftServer.Division division = ratis.getDivision(GROUP);
        DurableAppends appends = new DurableAppends(ratis);
        assertConfirms(appends.append(division, entry(1, 1)), 1);
        disk.stall();
        var replacing = appends.append(division, entry(2, 1));

        assertThatIOException().isThrownBy(() -> appends.requireSettled(division, TermIndex.valueOf(2, 1)));

        disk.resume();
        assertConfirms(replacing, 1);
        appends.requireSettled(division, TermIndex.valueOf(2, 1));
    }

    @Test
    void aRefusalDoesNotWaitForTheDisk() throws IOException {
        disk.stall();

        assertThat(durable.appendEntriesAsync(entry(1, 7)))
                .succeedsWithin(LONG)
                .extracting(AppendEntriesReplyProto::getResult)
                .isEqualTo(AppendResult.INCONSISTENCY);
    }

    @Test
    void takesNoFurtherEntriesWhileManyWaitToBeApplied() throws IOException {
        for (int index = 1; index <= FULL; index++) {
            assertConfirms(durable.appendEntriesAsync(megabyte(index, index - 1)), index);
        }

        assertThatIOException()
                .isThrownBy(() -> durable.appendEntriesAsync(megabyte(FULL + 1, FULL)))
                .withMessageContaining("until it has applied");

        disk.applies.complete(null);
        await().atMost(LONG).until(() -> disk.getLastAppliedTermIndex().getIndex() > 2);
        assertConfirms(durable.appendEntriesAsync(megabyte(FULL + 1, FULL)), FULL + 1);
    }

    /** A new leader commits the entries of the last one only by one of its own. */
    @Test
    void takesEntriesBehindAnyNumberOfUncommittedOnes() throws IOException {
        for (int index = 1; index <= FULL + 2; index++) {
            assertConfirms(durable.appendEntriesAsync(megabyte(index, -1)), index);
        }
    }

    /** After all nodes were down, nothing is committed until a follower that is far behind has the whole log. */
    @Test
    void keepsUncommittedEntriesOffTheHeap() throws IOException {
        List<WeakReference<ByteString>> sent = new ArrayList<>();
        for (int index = 1; index <= 100; index++) {
            AppendEntriesRequestProto request = megabyte(index, -1);
            sent.add(new WeakReference<>(
                    request.getEntries(0).getStateMachineLogEntry().getLogData()));
            assertConfirms(durable.appendEntriesAsync(request), index);
        }

        System.gc();

        assertThat(sent.stream().filter(bytes -> bytes.get() != null).count())
                .isLessThan(8L * (LogCache.MOST_SEGMENTS + 2));
        disk.applies.complete(null);
        assertConfirms(durable.appendEntriesAsync(megabyte(101, 100)), 101);
        await().atMost(LONG).until(() -> disk.getLastAppliedTermIndex().getIndex() == 100);
    }

    /** Without Ratis' own thread, the segments pile up for certain. */
    @Test
    void trimsSegmentsThatHavePiledUpInTheCache() throws IOException {
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains(GROUP + "-cacheEviction"))
                .forEach(Thread::interrupt);
        for (int index = 1; index <= 70; index++) {
            assertConfirms(ratis.appendEntriesAsync(megabyte(index, -1)), index);
        }
        RaftLog log = ratis.getDivision(GROUP).getRaftLog();
        assertThat(LogCache.segments(log)).isGreaterThan(LogCache.MOST_SEGMENTS);

        LogCache.trim(log);

        assertThat(LogCache.segments(log)).isOne();
    }

    private static AppendEntriesRequestProto megabyte(long index, long committed) {
        AppendEntriesRequestProto.Builder request = entry(1, index).toBuilder().setLeaderCommit(committed);
        request.getEntriesBuilder(0)
                .getStateMachineLogEntryBuilder()
                .setCallId(index)
                .setLogData(ByteString.copyFrom(new byte[1 << 20]));
        return request.build();
    }

    private static void assertConfirms(CompletableFuture<AppendEntriesReplyProto> reply, long index) {
        assertThat(reply)
                .succeedsWithin(LONG)
                .extracting(AppendEntriesReplyProto::getResult, AppendEntriesReplyProto::getMatchIndex)
                .containsExactly(AppendResult.SUCCESS, index);
    }

    private static void assertGivesUp(CompletableFuture<AppendEntriesReplyProto> reply) {
        assertThat(reply)
                .failsWithin(LONG)
                .withThrowableThat()
                .withMessageContaining("entry 1 is not on disk after 1000 ms");
    }

    /** One entry from the leader of {@code term}, behind one of term 1. */
    private static AppendEntriesRequestProto entry(long term, long index) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(LEADER.getId().toByteString())
                        .setReplyId(FOLLOWER.getId().toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString())))
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .addEntries(LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder().setClientId(GROUP.toByteString())));
        if (index > 0) {
            request.setPreviousLog(TermIndex.valueOf(1, index - 1).toProto());
        }
        return request.build();
    }
}
