package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.FakeMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.membership.SampleMembers;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.raft.log.EpochOpening;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.Machines;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.ReplicaCheck;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.raft.readiness.LeaderChurn;
import dev.agora.core.raft.readiness.ReadinessBoard;
import dev.agora.core.raft.reads.ProvenLog;
import dev.agora.core.raft.reads.ReadIndex;
import dev.agora.core.raft.reads.ServingReplica;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.raft.replication.IncomingSnapshots;
import dev.agora.core.raft.replication.NextEntry;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wireformat.raft.StandingAnswer;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start of a replica that fails, or meets the stop of its node; and whom a settled replica asks. */
class NodeDriverTest {
    private static final RandomSource RANDOM = RandomSource.secure();
    private static final HostPort NOWHERE = new HostPort("127.0.0.1", 1);
    private static final BootId BOOT = new BootId(1, 1);
    private static final int ROUNDS = 10;

    @TempDir
    private Path home = Path.of("");

    /** What the Raft server makes of the request to start a group. */
    private Function<GroupManagementRequest, CompletableFuture<RaftClientReply>> opening =
            _ -> CompletableFuture.failedFuture(new IOException("closed"));

    private NodeRpc calls = new NoCalls();
    private Ticker ticker = Ticker.system();

    /** Carries out one beat of a member of a cluster. */
    private List<String> beat(Consumer<NodeDriver> before) throws IOException {
        try (DataDirectory directory =
                        DataDirectory.open(home.resolve("n1"), Optional.of(new NodeId(1)), new NodeId(1), RANDOM);
                Lane lane = new Lane("raft-1");
                LogLines logged = new LogLines(NodeDriver.class.getName())) {
            directory.change(empty -> empty.founded(new Founding(RANDOM.clusterId(), List.of(empty.founder()))));
            NodeDriver driver = driver(directory, lane);
            before.accept(driver);
            CompletableFuture.runAsync(driver::beat, lane::execute)
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();
            return logged.all();
        }
    }

    private NodeDriver driver(DataDirectory directory, Lane lane) throws IOException {
        RaftPeerId self = PeerNames.peerId(directory.identity().founder());
        RaftServer server = (RaftServer) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RaftServer.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "getGroupIds" -> List.of();
                    case "getId" -> self;
                    case "getProperties" -> new RaftProperties();
                    case "groupManagementAsync" -> opening.apply((GroupManagementRequest) arguments[0]);
                    default -> throw new IOException("no " + method.getName());
                });
        RaftConfig raft = new RaftConfig(
                Duration.ofMillis(500),
                Duration.ofSeconds(3),
                10 << 20,
                Duration.ofSeconds(2),
                5,
                1_000,
                Duration.ZERO,
                Duration.ofMinutes(5),
                ReplicaKind.VOTER,
                OptionalInt.empty(),
                Duration.ofMillis(100));
        LogMark mark = LogMark.open(directory.path(), directory.identity().data());
        ListApplier applier =
                new ListApplier(Files.createDirectories(home.resolve("store")).resolve("list"));
        RatisLog log = new RatisLog(server, raft, new Machines(applier, mark));

        ReadinessBoard readiness = new ReadinessBoard(Ticker.system());
        ReadIndex reads = new ReadIndex(log::division, Optional::empty, new NoCalls(), raft.electionTimeout());
        return new NodeDriver(
                raft,
                directory,
                FakeMembership.alone(voter(directory.identity())),
                calls,
                new NodeDriver.Parts(
                        lane,
                        applier,
                        new Replica.Parts(log, new RatisGroup(log), mark, Optional.empty()),
                        new IncomingSnapshots(Ticker.system()),
                        new ProvenLog(
                                log,
                                log::status,
                                reads,
                                readiness,
                                new LeaderChurn(readiness, Ticker.system()),
                                new NextEntry(Ticker.system())),
                        new ServingReplica(new NoCalls(), lane, Ticker.system(), Duration.ofSeconds(1)),
                        readiness,
                        new Sources(WallClock.system(), ticker, RANDOM)));
    }

    @Test
    void finishesAnOpeningThatTheStopInterrupts() throws IOException {
        AtomicBoolean isOpen = new AtomicBoolean();
        opening = request -> {
            Thread lane = Thread.currentThread();
            lane.interrupt();
            return CompletableFuture.supplyAsync(() -> {
                await().until(() -> lane.getState() == Thread.State.WAITING);
                isOpen.set(true);
                return RaftClientReply.newBuilder()
                        .setRequest(request)
                        .setSuccess()
                        .build();
            });
        };

        List<String> lines = beat(NodeDriver::stops);

        assertThat(isOpen).isTrue();
        assertThat(lines).isEmpty();
    }

    @Test
    void blamesNoDataWhenAStopEndsTheOpening() throws IOException {
        List<String> lines = beat(NodeDriver::stops);

        assertThat(lines).isEmpty();
    }

    @Test
    void namesTheRemedyWhenTheReplicaDoesNotStart() throws IOException {
        List<String> lines = beat(driver -> {});

        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("ERROR")
                .contains("does not open", "move", home.toString());
    }

    @Test
    void trustsTheLogOfANewEpochBelowTheOldMark() throws IOException {
        try (DataDirectory directory = DataDirectory.open(home.resolve("n1"), Optional.empty(), new NodeId(1), RANDOM);
                Lane lane = new Lane("raft-1")) {
            Identity identity = directory.change(empty -> empty.alone(new ClusterEpoch(RANDOM.clusterId(), 0)));
            LogMark.open(directory.path(), identity.data())
                    .raise(100, RANDOM.bootId(), Map.of(), LogMark.Voters.UNKNOWN);
            new ListApplier(Files.createDirectories(home.resolve("store")).resolve("list"))
                    .skip(new LogApplier.AppliedEntry(1, 1));
            NodeDriver driver = driver(directory, lane);
            driver.stops();

            CompletableFuture.runAsync(() -> driver.beginEpoch(1), lane::execute)
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();

            assertThat(directory.identity().epoch()).isEqualTo(1);
            assertThat(ReplicaCheck.of(directory, RANDOM.bootId()).orElseThrow().doubt())
                    .isEmpty();
        }
    }

    @Test
    void keepsADamagedLogWhenAnEpochBeginsAtTheSecondTry() throws IOException {
        try (DataDirectory directory =
                DataDirectory.open(home.resolve("n1"), Optional.empty(), new NodeId(1), RANDOM)) {
            ClusterEpoch old = new ClusterEpoch(RANDOM.clusterId(), 0);
            directory.change(empty -> empty.alone(old));
            Path current = Files.createDirectories(directory.group(old).resolve("current"));
            writeSegment(current.resolve("log_0-2"), 0, 1);
            writeSegment(current.resolve("log_inprogress_3"), 3, 4);
            Path obstacle = Files.createDirectories(home.resolve("store/table0")); // A folder cannot be linked.
            EpochOpening epoch = new EpochOpening(directory, new ListApplier(home.resolve("store/list"), 1));
            assertThatThrownBy(() -> epoch.begin(1, Instant.EPOCH)).isInstanceOf(IOException.class);
            Files.delete(obstacle);

            epoch.begin(1, Instant.EPOCH);

            assertThat(directory.path()).isDirectoryContaining("glob:**/damaged-*");
        }
    }

    @Test
    void asksAReplicaThatAgreesOnlyRarely() throws IOException {
        assertThat(questions(own -> other(own, Standing.Stage.LEADS, own.last()), () -> BOOT))
                .isEqualTo(2);
    }

    @Test
    void asksEachRoundWhileAnythingDiffers() throws IOException {
        assertThat(questions(own -> other(own, Standing.Stage.LEADERLESS, own.last()), () -> BOOT))
                .isEqualTo(ROUNDS);
        assertThat(questions(own -> other(own, Standing.Stage.LEADS, new Standing.Last(9, 9)), () -> BOOT))
                .isEqualTo(ROUNDS);
        assertThat(questions(own -> other(own, Standing.Stage.LEADS, own.last()), RANDOM::bootId))
                .isEqualTo(ROUNDS);
    }

    private static Standing other(Standing own, Standing.Stage stage, Standing.Last last) {
        Founder founder = new Founder(new NodeId(2), own.founder().data());
        return new Standing(founder, true, own.cluster(), own.epoch(), stage, last, List.of(founder), own.contents());
    }

    /** How often node 2 is asked in rounds that are three heartbeats apart. Its answer must be at hand before each next round. */
    private int questions(UnaryOperator<Standing> answer, Supplier<BootId> itsBoot) throws IOException {
        AtomicLong nanos = new AtomicLong();
        AtomicInteger asked = new AtomicInteger();
        StandingAnswer.Builder said = StandingAnswer.newBuilder();
        ticker = nanos::get;
        calls = new NoCalls() {
            @Override
            public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
                asked.incrementAndGet();
                return CompletableFuture.completedFuture(said.build().toByteArray());
            }
        };
        try (DataDirectory directory = DataDirectory.open(home.resolve("n1"), Optional.empty(), new NodeId(1), RANDOM);
                Lane lane = new Lane("raft-1")) {
            LaneAnswers onLane = new LaneAnswers(lane);
            Standings standings = onLane.of(driver(directory, lane)::standings);
            said.setStanding(StandingRecords.write(answer.apply(standings.own())));
            Member self = SampleMembers.voter(new NodeId(1), BOOT);
            for (int round = 0; round < ROUNDS; round++) {
                Member peer = SampleMembers.voter(new NodeId(2), itsBoot.get());
                lane.execute(() -> standings.refresh(new MembershipView(self, List.of(self, peer)), () -> {}));
                var _ = onLane.of(standings::recent); // The answer is taken behind this.
                var _ = onLane.of(() -> nanos.addAndGet(Duration.ofMillis(300).toNanos()));
                assertThat(onLane.of(standings::recent)).hasSize(1);
            }
        }
        return asked.get();
    }

    private static void writeSegment(Path file, int... indexes) throws IOException {
        try (var out = new SegmentedRaftLogOutputStream(file.toFile(), false, 4096, 4096, ByteBuffer.allocate(4096))) {
            for (int index : indexes) {
                out.write(LogEntryProto.newBuilder().setTerm(2).setIndex(index).build());
            }
        }
    }

    private static Member voter(Identity identity) {
        NodeMetadata metadata = new NodeMetadata(
                NOWHERE, NOWHERE, ReplicaKind.VOTER, identity.cluster(), identity.data(), List.of(), "test", 1);
        return new Member(identity.node(), RANDOM.bootId(), MemberState.ALIVE, metadata);
    }

    /** Nobody can be called. */
    private static class NoCalls implements NodeRpc {
        @Override
        public void serve(String method, Handler handler) {}

        @Override
        public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
            return CompletableFuture.failedFuture(
                    new RpcException(RpcException.Kind.NOT_SENT, "no node " + node, null));
        }
    }
}
