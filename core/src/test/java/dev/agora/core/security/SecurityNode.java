package dev.agora.core.security;

import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.EventBatch;
import dev.agora.core.event.EventCodec;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.membership.SampleMembers;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.Listing;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.ChangeListener;
import dev.agora.core.store.SingleNodeLog;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.write.OperationWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One node's blocking over a store on disk and a log of its own; what it publishes reaches the others of its network at once. */
public final class SecurityNode implements AutoCloseable, NodeRpc, Membership, ReplicatedLog {
    /** What is tested. */
    public final AddressBlocking blocking;

    final List<SecurityNode> network;
    volatile boolean hasQuorum = true;
    volatile boolean hasBus = true;
    volatile Optional<ClusterId> cluster = Optional.empty();
    /** Calls to this node that fail before one is answered. */
    final AtomicInteger refusals = new AtomicInteger();
    /** The time that its last call was given. */
    volatile Duration lastTimeout = Duration.ZERO;

    volatile String memberRange = "203.0.113.0/24";

    private final NodeId id;
    private final RocksStore store;
    private final SingleNodeLog log;
    private final OperationWriter writer;
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private volatile boolean isStarted;
    /** Index of the last entry that the cluster has acknowledged, where this node is behind it. */
    private volatile long acknowledged;

    /** A node by the machine's clock. */
    public SecurityNode(int number, Path folder, AddressPolicy policy, List<SecurityNode> network) {
        this(number, folder, policy, network, WallClock.system());
    }

    SecurityNode(int number, Path folder, AddressPolicy policy, List<SecurityNode> network, WallClock clock) {
        this.id = new NodeId(number);
        this.network = network;
        store = RocksStore.open(folder.resolve("store-" + number), new Relay());
        log = new SingleNodeLog(store);
        writer = new OperationWriter(
                this,
                new dev.agora.core.store.NoOtherNodes(),
                id,
                store,
                new OperationWriter.Times(Duration.ofMillis(50), Duration.ofMillis(50)),
                Sources.system());
        blocking = new AddressBlocking(
                policy,
                store,
                writer,
                this::publish,
                range -> AddressRange.parse(memberRange).overlaps(range),
                new PeerWords(this, this),
                clock);
        isStarted = true;
        blocking.load();
        network.add(this);
    }

    /** From now on the replica lacks so many entries that the cluster has acknowledged; {@link #apply} brings them. */
    void fallBehind(int entries) {
        acknowledged = store.lastApplied().index() + entries;
    }

    /** Has the replica apply a word that the cluster logged. */
    void apply(BlockChange change) {
        var outcome = writer.write(new Command.ChangeBlock(change), 100);
        if (!(outcome instanceof CommitOutcome.Committed<Applied>)) {
            throw new IllegalStateException("the log took no word: " + outcome);
        }
    }

    /** Failures that this node tells who asks, on all nodes; while no block waits for the log. */
    long failures(InetAddress client) {
        String name = AddressRange.ofClient(client).toString();
        EventBatch page =
                EventCodec.decode(handle("security-words", id, new byte[0])).orElseThrow();
        return page.events().stream()
                .flatMap(event -> ((ClusterEvent.AuthenticationFailures) event).counts().entrySet().stream())
                .filter(count -> FailureSpan.name(count.getKey()).equals(name))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private void publish(ClusterEvent event) {
        network.stream()
                .filter(node -> hasBus && node != this)
                .forEach(node -> node.blocking.event(new EventPlace(id, 0, 0), event));
    }

    @Override
    public CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry) {
        return hasQuorum
                ? log.submit(entry)
                : CompletableFuture.completedFuture(new CommitOutcome.NotLeader<>(Optional.empty()));
    }

    @Override
    public CompletionStage<CommitOutcome<Long>> readIndex() {
        return CompletableFuture.completedFuture(new CommitOutcome.Committed<>(
                Math.max(acknowledged, store.lastApplied().index())));
    }

    @Override
    public LogStatus status() {
        return log.status();
    }

    @Override
    public void serve(String method, Handler served) {
        handlers.put(method, served);
    }

    private byte[] handle(String method, NodeId caller, byte[] request) {
        return Objects.requireNonNull(handlers.get(method)).handle(caller, request);
    }

    @Override
    public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
        lastTimeout = timeout;
        return network.stream()
                .filter(other -> other.id.equals(node))
                .findFirst()
                .map(other -> other.answer(method, id, request))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new RpcException(RpcException.Kind.NOT_SENT, "no node " + node, null)));
    }

    private CompletableFuture<byte[]> answer(String method, NodeId caller, byte[] request) {
        if (refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            return CompletableFuture.failedFuture(
                    new RpcException(RpcException.Kind.UNKNOWN, "node " + id + " is busy", null));
        }
        try {
            return CompletableFuture.completedFuture(handle(method, caller, request));
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(
                    new RpcException(RpcException.Kind.FAILED, "node " + id + " failed", failure));
        }
    }

    @Override
    public MembershipView view() {
        List<Member> members = new ArrayList<>();
        network.forEach(node -> members.add(node.member()));
        return new MembershipView(member(), members);
    }

    private Member member() {
        NodeMetadata metadata = SampleMembers.metadata(id, ReplicaKind.VOTER, cluster);
        return new Member(id, new BootId(1, id.value()), MemberState.ALIVE, metadata);
    }

    @Override
    public Registration listen(Consumer<MembershipEvent> listener) {
        return () -> {};
    }

    @Override
    public void describe(UnaryOperator<NodeMetadata> change) {
        // Nobody reads what this node says of itself.
    }

    @Override
    public void close() {
        network.remove(this);
        blocking.close();
        writer.close();
        store.close();
    }

    /** Tells the blocking what the replica applies. */
    private final class Relay implements ChangeListener {
        @Override
        public void changed(AccountId account, Set<ChangeType> types, Position position) {
            // There is no mail.
        }

        @Override
        public void blocked(BlockChange change) {
            if (isStarted) {
                blocking.logged(change);
            }
        }
    }

    /** The first page of the blocks in force. */
    List<BlockChange> blocked() {
        return blocking.list(Listing.Request.FIRST).rows();
    }
}
