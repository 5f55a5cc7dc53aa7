package dev.agora.core.node;

import dev.agora.core.bus.BusHealth;
import dev.agora.core.config.RaftConfig;
import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.membership.ClusterClock;
import dev.agora.core.membership.FakeMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.node.replica.StoredRemovals;
import dev.agora.core.node.status.Health;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.RaftSurroundings;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.write.FormatKeeper;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.tck.TestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Nodes of one cluster in this process, each of a version that applies other log formats: all that replicates, without listeners and gossip. */
final class VersionedNodes implements AutoCloseable {
    private static final RandomSource RANDOM = RandomSource.secure();
    private static final Duration RPC_TIMEOUT = Duration.ofSeconds(2);
    private static final ClusterAuthority AUTHORITY =
            new ClusterAuthority(KeyRing.of(TestKeys.named("a key of the upgrade tests")), RANDOM);

    private final Path home;
    private final List<HostPort> addresses;
    private final Map<NodeId, Member> members = new ConcurrentHashMap<>();
    private final Map<Integer, Node> running = new ConcurrentHashMap<>();

    VersionedNodes(Path home, int count) throws IOException {
        this.home = home;
        this.addresses = Stream.generate(() -> new HostPort("127.0.0.1", TestContext.freePort()))
                .limit(count)
                .toList();
    }

    /** A node that runs. */
    record Node(
            NodeId id, RocksStore store, RaftNode raft, OperationWriter writer, ClusterClock clock, Closing closing) {}

    /** Starts a node of a version; fails as that version would. Numbers beyond the count of voters are front ends. */
    Node start(int number, LogFormats formats) throws Exception {
        Closing closing = new Closing();
        try {
            Node node = open(number, formats, closing);
            running.put(number, node);
            return node;
        } catch (Exception failed) {
            closing.close();
            throw failed;
        }
    }

    private Node open(int number, LogFormats formats, Closing closing) throws Exception {
        NodeId id = new NodeId(number);
        Path path = home.resolve("node-" + number);
        DataDirectory directory = closing.add("directory", DataDirectory.open(path, Optional.of(id), id, RANDOM));
        RocksStore store =
                closing.add("store", RocksStore.open(path.resolve("store"), formats, (account, types, position) -> {}));
        boolean isVoter = number <= addresses.size();
        ReplicaKind kind = isVoter ? ReplicaKind.VOTER : ReplicaKind.NONE;
        HostPort listen = isVoter ? addresses.get(number - 1) : new HostPort("127.0.0.1", TestContext.freePort());
        var identity = directory.identity();
        NodeMetadata metadata = metadata(listen, kind, identity.cluster(), identity.data(), formats.highest());
        members.put(id, new Member(id, RANDOM.bootId(), MemberState.ALIVE, metadata));
        Membership view = FakeMembership.among(members, id);
        RaftNode raft = closing.add(
                "raft",
                RaftNode.start(
                        settings(kind),
                        new RaftSurroundings(
                                listen,
                                directory,
                                Optional.empty(),
                                AUTHORITY.issue(id, List.of()),
                                view,
                                store,
                                new Sources(WallClock.system(), Ticker.system(), RANDOM))));
        raft.prepareJoin(member -> CompletableFuture.completedFuture(null));
        ClusterClock clock = closing.add(
                "clock",
                new ClusterClock(
                        WallClock.system(),
                        Ticker.system(),
                        view,
                        raft.rpc(),
                        RPC_TIMEOUT,
                        () -> raft.status().voters(),
                        () -> store.read(MailReads::time)));
        OperationWriter writer = closing.add(
                "writer",
                new OperationWriter(
                        raft.log(),
                        raft.rpc(),
                        id,
                        store,
                        new OperationWriter.Times(Duration.ofSeconds(3), RPC_TIMEOUT),
                        new Sources(clock, Ticker.system(), RANDOM)));
        raft.keepRemovalsIn(new StoredRemovals(store, writer));
        closing.add("formats", new FormatKeeper(formats, view, raft.log(), store, writer));
        return new Node(id, store, raft, writer, clock, closing);
    }

    private NodeMetadata metadata(
            HostPort listen, ReplicaKind kind, Optional<ClusterId> cluster, DataId data, int format) {
        return new NodeMetadata(listen, listen, kind, cluster, data, addresses, "version " + format, format);
    }

    private RaftConfig settings(ReplicaKind kind) {
        return new RaftConfig(
                Duration.ofMillis(500),
                Duration.ofSeconds(3),
                10 << 20,
                RPC_TIMEOUT,
                5,
                100_000,
                Duration.ZERO,
                Duration.ofMinutes(5),
                kind,
                OptionalInt.empty(),
                Duration.ofMillis(100));
    }

    /** Stops a node; the others keep what it said last. */
    void stop(int number) {
        Node node = Objects.requireNonNull(running.remove(number));
        members.computeIfPresent(
                node.id(), (id, member) -> new Member(id, member.boot(), MemberState.STOPPED, member.metadata()));
        node.closing().close();
    }

    /** Has a stopped node have said that it applies a format: it went back to an older version while it was away. With {@code isStarting}, its start failed. */
    void announce(int number, int format, boolean isStarting) {
        members.computeIfPresent(
                new NodeId(number),
                (id, member) -> new Member(
                        id,
                        member.boot(),
                        member.state(),
                        metadata(
                                        addresses.get(number - 1),
                                        ReplicaKind.VOTER,
                                        member.metadata().cluster(),
                                        member.metadata().data(),
                                        format)
                                .withStarting(isStarting)));
    }

    /** What a node says to its operator. */
    List<String> warnings(int number) {
        Node node = node(number);
        Health.Signs signs = new Health.Signs(
                node.raft().readiness()::now,
                node.store()::damage,
                node.raft()::logFailure,
                node.raft()::lag,
                node.raft()::failure,
                FakeMembership.among(members, node.id())::view,
                Optional::empty,
                () -> new BusHealth("Default", new CoordinatorHealth.Up(Instant.EPOCH), List.of(), ""),
                Optional::empty,
                List::of,
                () -> false);
        return new Health(
                        signs, List.of(new Health.Warning("clock", List.of(node.clock()::trouble))), WallClock.system())
                .get().stream().flatMap(check -> check.trouble().stream()).toList();
    }

    Node node(int number) {
        return Objects.requireNonNull(running.get(number));
    }

    List<Node> running() {
        return List.copyOf(running.values());
    }

    /** Whether each node knows a leader and a vote for every node. */
    boolean isFormed() {
        return running.values().stream()
                .map(node -> node.raft().status())
                .allMatch(
                        status -> status.leader().isPresent() && status.voters().size() == addresses.size());
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
