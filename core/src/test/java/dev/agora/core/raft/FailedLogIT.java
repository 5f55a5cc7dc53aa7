package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.raft.log.GroupPlan;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.Machines;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.RatisThreads;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.raft.replication.RatisProperties;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.tck.TestContext;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only voter of a group, on a real Ratis, cannot go on as it is: its log cannot be written, as on a full disk, or a change of the group broke off. */
class FailedLogIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final RandomSource RANDOM = RandomSource.secure();

    private final CompletableFuture<Void> applyBegun = new CompletableFuture<>();
    private final CompletableFuture<Void> applyEnds = new CompletableFuture<>();
    private Optional<String> writeFailure = Optional.empty();
    private DataDirectory directory;
    private Machines machines;
    private RatisLog ratis;
    private Replica replica;
    private RaftServer.Division division;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        directory = DataDirectory.open(folder, Optional.empty(), new NodeId(1), RANDOM);
        Identity identity =
                directory.change(empty -> empty.founded(new Founding(RANDOM.clusterId(), List.of(empty.founder()))));
        Files.createDirectory(folder.resolve(DataDirectory.STORE));
        LogApplier applier = findingNoSpace(new ListApplier(folder.resolve("list")));
        LogMark mark = LogMark.open(folder, identity.data());
        machines = new Machines(applier, mark);
        RaftConfig settings = TestRaftConfig.timeouts(Duration.ofMillis(500), LONG, LONG);
        RaftProperties properties = RatisProperties.properties(
                settings, new HostPort("127.0.0.1", TestContext.freePort()), folder.resolve(DataDirectory.RAFT));
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.GRPC);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(PeerNames.peerId(identity.founder()))
                .setStateMachineRegistry(_ -> machines.open())
                .setProperties(properties)
                .build();
        RatisProperties.afterBuild(server.getProperties(), settings, folder.resolve(DataDirectory.RAFT));
        server.start();
        ratis = new RatisLog(server, settings, machines);
        replica = new Replica(
                directory, true, applier, new Replica.Parts(ratis, new RatisGroup(ratis), mark, Optional.empty()));
        replica.open(RANDOM.bootId(), () -> {});
        division = Objects.requireNonNull(ratis.division());
        await().atMost(LONG).until(() -> division.getInfo().isLeaderReady());
    }

    /** Each entry waits, and then fails. */
    private LogApplier findingNoSpace(LogApplier others) {
        return (LogApplier) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogApplier.class}, (_, method, arguments) -> {
                    if (method.getName().equals("writeFailure")) {
                        return writeFailure;
                    }
                    if (!method.getName().equals("apply")) {
                        return method.invoke(others, arguments);
                    }
                    applyBegun.complete(null);
                    applyEnds.join();
                    throw new IllegalStateException("no space");
                });
    }

    @AfterEach
    void close() throws IOException {
        ratis.server().close();
        directory.close();
    }

    private void failLogAndAwaitClosed() {
        machines.current().notifyLogFailed(new IOException("No space left on device"), null);
        await().atMost(LONG).until(() -> division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
    }

    @Test
    void theReplicaClosesAlsoWhenAnEntryFailsMeanwhile() {
        var _ = ratis.submit(new byte[] {1});
        assertThat(applyBegun).succeedsWithin(LONG);
        // Late enough for Ratis to be closing by then, unless the state machine waits.
        var _ = applyEnds.completeOnTimeout(null, 1, TimeUnit.SECONDS);

        failLogAndAwaitClosed();

        assertThat(ratis.failure()).isEmpty();
    }

    @Test
    void theGroupClosesAlsoWhenAnEntryFailsMeanwhile() {
        var _ = ratis.submit(new byte[] {1});
        assertThat(applyBegun).succeedsWithin(LONG);
        FutureTask<Boolean> closing = new FutureTask<>(() -> {
            new RatisGroup(ratis).close(directory.identity().replica().orElseThrow());
            return true;
        });
        Thread.ofVirtual().start(closing);
        await().atMost(LONG).until(() -> division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING);

        // Late enough for Ratis to be waiting for this entry.
        var _ = applyEnds.completeOnTimeout(null, 1, TimeUnit.SECONDS);

        assertThat(closing).succeedsWithin(LONG);
    }

    /** Else Ratis waits for that thread while it holds the lock for which the thread may be waiting. */
    @Test
    void endsTheCacheEvictionBeforeTheLogIsLockedForClosing() {
        String name = division.getMemberId() + "-cacheEviction";
        Thread eviction = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(name))
                .findFirst()
                .orElseThrow();

        try (var _ = ((RaftLogBase) division.getRaftLog()).readLock()) {
            machines.current().notifyLogFailed(new IOException("No space left on device"), null);

            await().atMost(LONG).until(() -> !eviction.isAlive());
        }
    }

    @Test
    void aClosedReplicaNamesTheLastEntryOfItsLog() {
        var _ = ratis.submit(new byte[] {1});
        assertThat(applyBegun).succeedsWithin(LONG);
        long acknowledged = division.getRaftLog().getFlushIndex();
        applyEnds.complete(null);

        failLogAndAwaitClosed();

        assertThat(replica.standing().last().index()).isEqualTo(acknowledged);
    }

    @Test
    void namesItsEndAfterAFailedEpochOnceTheLogIsReadable() throws IOException {
        var _ = ratis.submit(new byte[] {1});
        assertThat(applyBegun).succeedsWithin(LONG);
        long acknowledged = division.getRaftLog().getFlushIndex();
        applyEnds.complete(null);
        failLogAndAwaitClosed();
        assertThatThrownBy(() -> replica.beginEpoch(1, Instant.EPOCH)).hasStackTraceContaining("no space");
        Path members = Files.move(file("current/raft-meta.conf"), file("members"));
        Path obstacle = file("current/raft-meta.conf");
        Files.createSymbolicLink(obstacle, obstacle); // It cannot be opened, which is no proof of damage.

        assertThat(replica.knowsItsEnd()).isFalse();

        Files.move(members, obstacle, StandardCopyOption.REPLACE_EXISTING);
        assertThat(replica.knowsItsEnd()).isTrue();
        assertThat(replica.standing().last().index()).isEqualTo(acknowledged);
    }

    @Test
    void namesTheFailureUntilTheReplicaIsOpenAgain() throws IOException {
        failLogAndAwaitClosed();
        assertThat(replica.reopens()).isTrue();
        assertThat(ratis.logFailure().orElseThrow().words()).contains("No space left on device", "data.path");

        assertThat(replica.reopens()).isTrue();

        assertThat(ratis.logFailure()).isEmpty();
    }

    /** Else the others take it for one that never was a member, and may go on from a shorter log. */
    @Test
    void aReplicaThatWaitsForRoomStillNamesItsVoters() throws IOException {
        failLogAndAwaitClosed();

        assertThat(replica.reopens()).isTrue();
        new RatisGroup(ratis).close(directory.identity().replica().orElseThrow());

        assertThat(ratis.division()).isNull();
        assertThat(replica.standing().voters())
                .containsExactly(directory.identity().founder());
    }

    @Test
    void aLeaderWhoseChangeOfTheGroupBrokeOffBeginsANewTerm() {
        // Method: Ratis notes a change before it looks at it, and finds one member with two parts. That leaves what its
        // race leaves.
        RatisGroup group = new RatisGroup(ratis);
        ClusterEpoch epoch = directory.identity().replica().orElseThrow();
        GroupPlan alone = group.members(division);
        List<Founder> other = List.of(new Founder(new NodeId(2), new DataId(2, 2)));
        long term = division.getInfo().getCurrentTerm();
        assertThat(group.change(epoch, alone, new GroupPlan(alone.voters(), alone.voters())))
                .failsWithin(LONG);

        assertThat(group.change(epoch, alone, new GroupPlan(alone.voters(), other)))
                .failsWithin(LONG)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class);

        await().atMost(LONG)
                .until(() -> division.getInfo().getCurrentTerm() > term
                        && division.getInfo().isLeaderReady());
    }

    @Test
    void startsAgainForAStoppedStoreOnceTheDiskWorks() throws IOException {
        assertThat(replica.needsRestart()).isEmpty();
        Path store = directory.path().resolve(DataDirectory.STORE);
        Files.delete(store);
        writeFailure = Optional.of("Input/output error");
        assertThat(replica.needsRestart()).isEmpty();

        Files.createDirectory(store);

        assertThat(replica.needsRestart()).isEqualTo(writeFailure);
    }

    @Test
    void leadsAgainAfterAnElectionCouldNotWriteItsTerm() throws IOException {
        Path obstacle = Files.createDirectory(file("current/raft-meta.tmp"));
        var _ = ratis.server()
                .transferLeadershipAsync(new TransferLeadershipRequest(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        1,
                        null,
                        LONG.toMillis()));
        await().atMost(LONG).until(() -> division.getInfo().isCandidate() && RatisThreads.isElectionDead(division));

        Files.deleteIfExists(obstacle);

        awaitLeading();
    }

    @Test
    void opensAfterAnOpeningHasFailedHalfWay() throws IOException {
        failLogAndAwaitClosed();
        DurableFiles.deleteTree(file("sm"));
        Files.createSymbolicLink(file("sm"), file("nowhere"));
        assertThat(replica.reopens()).isTrue();
        assertThatThrownBy(replica::reopens).hasMessageContaining("did not start");

        Files.delete(file("sm"));

        awaitLeading();
    }

    @Test
    void opensNoLogThatItCannotReadToItsEnd() throws IOException {
        failLogAndAwaitClosed();
        Files.createDirectories(file("current/log_inprogress_1/any"));

        await().atMost(LONG)
                .until(() -> replica.reopens() && replica.needsRestart().isPresent());

        assertThat(ratis.division()).isNull();
    }

    private Path file(String name) {
        return directory.group(directory.identity().replica().orElseThrow()).resolve(name);
    }

    private void awaitLeading() {
        await().atMost(LONG)
                .until(() -> !replica.reopens() && replica.standing().stage() == Standing.Stage.LEADS);
    }
}
