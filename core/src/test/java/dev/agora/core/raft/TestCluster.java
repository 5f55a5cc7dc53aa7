package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.membership.FakeMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicaCheck;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.tck.TestContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Nodes of one cluster in this process, joined by a membership that is told who lives instead of gossiping. */
final class TestCluster implements AutoCloseable {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final RandomSource RANDOM = RandomSource.secure();
    private static final ClusterAuthority AUTHORITY =
            new ClusterAuthority(KeyRing.of(TestKeys.named("a key of the raft tests")), RANDOM);

    private final Path home;
    private final long snapshotEntries;
    private final int maxVoters;
    private final Duration electionTimeout;
    private final Map<NodeId, Member> members = new ConcurrentHashMap<>();
    private final Map<NodeId, Running> running = new ConcurrentSkipListMap<>();
    private final List<Consumer<MembershipEvent>> listeners = new CopyOnWriteArrayList<>();

    private final Set<NodeId> unseen = ConcurrentHashMap.newKeySet();
    final Removals removals = new SharedRemovals();

    /** For nodes that start from now on. */
    volatile ReplicaKind kind = ReplicaKind.VOTER;

    /** While it is set, nobody hears what the nodes say of themselves. */
    volatile boolean isGossipLate;

    /** For nodes that start from now on; zero for none. */
    volatile Duration deadVoterTimeout = Duration.ZERO;

    /** For nodes that start from now on: how many files their snapshots have beside the list. */
    volatile int furtherFiles;

    /** For the appliers of nodes that start from now on. */
    volatile Runnable onEntry = () -> {};

    /** For nodes that start from now on: an empty one joins when this is complete. */
    volatile CompletableFuture<Void> preparation = CompletableFuture.completedFuture(null);

    TestCluster(Path home, long snapshotEntries) {
        this(home, snapshotEntries, 5);
    }

    TestCluster(Path home, long snapshotEntries, int maxVoters) {
        this(home, snapshotEntries, maxVoters, Duration.ofMillis(500));
    }

    TestCluster(Path home, long snapshotEntries, int maxVoters, Duration electionTimeout) {
        this.home = home;
        this.snapshotEntries = snapshotEntries;
        this.maxVoters = maxVoters;
        this.electionTimeout = electionTimeout;
    }

    /** A node that runs, with what it was started from. */
    record Running(RaftNode node, DataDirectory directory, ListApplier applier) {
        NodeId id() {
            return directory.identity().node();
        }
    }

    synchronized Running start(int id, String directoryName, List<HostPort> seeds) throws IOException {
        NodeId node = new NodeId(id);
        Path path = home.resolve(directoryName);
        DataDirectory directory = DataDirectory.open(path, Optional.of(node), node, RANDOM);
        BootId boot = RANDOM.bootId();
        Optional<ReplicaCheck> check = ReplicaCheck.of(directory, boot);
        ListApplier applier =
                new ListApplier(Files.createDirectories(path.resolve("store")).resolve("list"), furtherFiles);
        applier.onEntry = onEntry;
        Member before = members.get(node);
        HostPort listen = before != null ? before.metadata().rpc() : new HostPort("127.0.0.1", TestContext.freePort());
        Identity identity = directory.identity();
        NodeMetadata metadata =
                new NodeMetadata(listen, listen, kind, identity.held(), identity.data(), seeds, "test", 1);
        members.put(node, new Member(node, boot, MemberState.ALIVE, metadata));
        RaftConfig settings = new RaftConfig(
                electionTimeout,
                Duration.ofSeconds(3),
                10 << 20,
                Duration.ofSeconds(2),
                maxVoters,
                snapshotEntries,
                deadVoterTimeout,
                Duration.ofMinutes(5),
                kind,
                OptionalInt.empty(),
                Duration.ofMillis(100));
        RaftNode started = RaftNode.start(
                settings,
                new RaftSurroundings(
                        listen,
                        directory,
                        check,
                        AUTHORITY.issue(node, List.of()),
                        new FakeMembership(() -> viewOf(node), listeners, change -> say(node, change)),
                        applier,
                        new Sources(WallClock.system(), Ticker.system(), RANDOM)));
        CompletableFuture<Void> prepared = preparation;
        started.prepareJoin(member -> prepared);
        started.keepRemovalsIn(removals);
        Running one = new Running(started, directory, applier);
        running.put(node, one);
        started.restart().thenRun(() -> Thread.ofVirtual().start(() -> startAgain(id, directoryName, seeds, one)));
        return one;
    }

    /** What the process of a node does when its replica was ordered aside. */
    private synchronized void startAgain(int id, String directoryName, List<HostPort> seeds, Running one) {
        if (!one.equals(running.get(new NodeId(id)))) {
            return;
        }
        try {
            stop(id);
            start(id, directoryName, seeds);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    synchronized void stop(int id) throws IOException {
        NodeId node = new NodeId(id);
        Running one = Objects.requireNonNull(running.remove(node));
        gossip(node, MemberState.STOPPED);
        one.node().close();
        one.directory().close();
    }

    /** Has gossip say this of a node, whether it runs or not. */
    void gossip(NodeId node, MemberState state) {
        members.computeIfPresent(node, (key, member) -> new Member(key, member.boot(), state, member.metadata()));
    }

    /** Has a node close its connections to the others and open new ones. */
    void reconnect(Running one) {
        one.node().renew(AUTHORITY.issue(one.id(), List.of()));
    }

    /** Tells the others that a node is back under another address, and before their next heartbeats could show it. */
    void tellOfMove(int id, HostPort address) {
        Member before = Objects.requireNonNull(members.get(new NodeId(id)));
        unseen.add(before.id());
        NodeMetadata old = before.metadata();
        NodeMetadata moved =
                new NodeMetadata(address, address, old.replica(), old.cluster(), old.data(), old.seeds(), "test", 1);
        Member back = new Member(before.id(), RANDOM.bootId(), MemberState.ALIVE, moved);
        members.put(back.id(), back); // All nodes of a process share one table of addresses, which it writes too.
        for (Member told : List.of(before, back)) {
            listeners.forEach(listener -> listener.accept(new MembershipEvent.Joined(told)));
        }
    }

    Map<NodeId, Running> running() {
        return running;
    }

    /** Waits for a leader. On a busy machine any pause may end a term, so there can be none at any moment. */
    Running awaitLeader() {
        return await().pollDelay(Duration.ZERO)
                .atMost(LONG)
                .until(this::leader, Optional::isPresent)
                .orElseThrow();
    }

    Optional<Running> leader() {
        return running.values().stream()
                .filter(one -> one.node().status().role() == LogStatus.Role.LEADER)
                .findFirst();
    }

    /** Has entries committed, one after the other. One whose fate was unknown is submitted again, so it may be there twice. */
    void commit(String... entries) {
        for (String entry : entries) {
            await().atMost(LONG)
                    .pollDelay(Duration.ZERO)
                    .until(() -> leader().map(leader -> leader.node()
                                            .log()
                                            .submit(entry.getBytes(StandardCharsets.UTF_8))
                                            .toCompletableFuture()
                                            .join()
                                    instanceof CommitOutcome.Committed<byte[]>)
                            .orElse(false));
        }
    }

    /** Waits until every node that runs has applied just these entries, whether once or again. */
    void awaitEntries(String... entries) {
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(running.values())
                        .allSatisfy(one -> assertThat(
                                        one.applier().entries().stream().distinct())
                                .containsExactly(entries)));
    }

    @Override
    public synchronized void close() throws IOException {
        for (NodeId node : List.copyOf(running.keySet())) {
            stop(node.value());
        }
    }

    /** One set for all nodes, in place of their replicated state. */
    private static final class SharedRemovals implements Removals {
        private final Set<DataId> removed = ConcurrentHashMap.newKeySet();

        @Override
        public boolean contains(DataId directory) {
            return removed.contains(directory);
        }

        @Override
        public void add(DataId directory) {
            removed.add(directory);
        }
    }

    /** What a node gossips of itself. */
    NodeMetadata said(NodeId node) {
        return Objects.requireNonNull(members.get(node)).metadata();
    }

    /** Changes that, until the node says something else. */
    void say(NodeId node, UnaryOperator<NodeMetadata> change) {
        if (!isGossipLate) {
            FakeMembership.describe(members, node, change);
        }
    }

    /** What one node sees: what the test says. */
    private MembershipView viewOf(NodeId self) {
        Map<NodeId, Member> seen = new TreeMap<>(members);
        seen.keySet().removeIf(node -> unseen.contains(node) && !node.equals(self));
        return new MembershipView(Objects.requireNonNull(members.get(self)), List.copyOf(seen.values()));
    }
}
