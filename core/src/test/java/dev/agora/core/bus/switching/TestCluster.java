package dev.agora.core.bus.switching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.membership.CoordinatorReport;
import dev.agora.core.membership.CoordinatorReport.Stage;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.store.apply.CoordinatorSteps;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.CoordinatorStep;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.StoredCoordinator;
import dev.agora.core.store.row.StoredCoordinator.Phase;
import dev.agora.spi.CoordinatorProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;

/** What the nodes of a test share: members, node calls, the replicated row, two backends. */
final class TestCluster implements AutoCloseable {
    static final KeyRing RING = KeyRing.of(TestKeys.named("correct horse battery staple"));

    final NamedProvider first = NamedProvider.of("First");
    final NamedProvider second = NamedProvider.of("Second");
    final Map<NodeId, SwitchNode> nodes = new ConcurrentHashMap<>();
    final Map<NodeId, Member> members = new ConcurrentHashMap<>();
    final List<Consumer<MembershipEvent>> listeners = new CopyOnWriteArrayList<>();
    final Map<NodeId, Map<String, NodeRpc.Handler>> handlers = new ConcurrentHashMap<>();
    final Set<NodeId> frontEnds = ConcurrentHashMap.newKeySet();
    volatile NodeId leader = new NodeId(1);
    private final List<CoordinatorProvider> found = new ArrayList<>(List.of(first, second));
    private volatile Optional<StoredCoordinator> row = Optional.empty();

    /** With further plug-ins on all nodes. */
    TestCluster(CoordinatorProvider... further) {
        found.addAll(List.of(further));
    }

    SwitchNode start(int id, long boot, CoordinatorConfig own) {
        SwitchNode node = new SwitchNode(this, new NodeId(id), boot, found, own);
        nodes.put(node.id, node);
        node.start();
        return node;
    }

    /** Starts nodes 1 to 3 with a coordinator of this type, and waits until they use it. */
    void startThree(String type) {
        for (int id = 1; id <= 3; id++) {
            start(id, 1, own(type));
        }
        awaitStable(1);
    }

    /** Waits until the switch to this epoch has ended on all live nodes. */
    void awaitStable(long epoch) {
        eventually().untilAsserted(() -> {
            assertThat(row()).hasValueSatisfying(stored -> {
                assertThat(stored.epoch()).isEqualTo(epoch);
                assertThat(stored.phase()).isInstanceOf(Phase.Stable.class);
            });
            assertThat(reports())
                    .allMatch(report -> report.epoch() == epoch
                            && report.stage() == Stage.IN_USE
                            && report.reason().isEmpty());
        });
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20));
    }

    SwitchNode startWithoutSecond(int id, long boot, CoordinatorConfig own) {
        return startWith(id, boot, own, first);
    }

    SwitchNode startWith(int id, long boot, CoordinatorConfig own, CoordinatorProvider only) {
        SwitchNode node = new SwitchNode(this, new NodeId(id), boot, List.of(only), own);
        nodes.put(node.id, node);
        node.start();
        return node;
    }

    static CoordinatorConfig own(String type) {
        return new CoordinatorConfig(type, true, Optional.empty(), Map.of());
    }

    Optional<StoredCoordinator> row() {
        return row;
    }

    /** The log of the cluster: one step at a time. */
    synchronized CommitOutcome<Applied> write(CoordinatorStep step) {
        OperationResult result;
        try {
            row = Optional.of(CoordinatorSteps.after(row, step, Instant.EPOCH));
            result = new OperationResult.Done();
        } catch (RuntimeException refused) {
            result = new OperationResult.Refused(Reason.INVALID, String.valueOf(refused.getMessage()));
        }
        return new CommitOutcome.Committed<>(new Applied(result, Position.NONE, 1));
    }

    /** Puts the row of another cluster in its place. */
    synchronized void adopt(StoredCoordinator other) {
        row = Optional.of(other);
    }

    void see(Member member) {
        members.put(member.id(), member);
        listeners.forEach(listener -> listener.accept(new MembershipEvent.Joined(member)));
    }

    void redescribe(NodeId id, UnaryOperator<dev.agora.core.membership.NodeMetadata> change) {
        members.computeIfPresent(
                id, (node, seen) -> new Member(node, seen.boot(), seen.state(), change.apply(seen.metadata())));
    }

    void stop(int id) {
        SwitchNode node = nodes.remove(new NodeId(id));
        if (node != null) {
            node.close();
            handlers.remove(node.id);
            members.computeIfPresent(
                    node.id, (key, seen) -> new Member(key, seen.boot(), MemberState.DOWN, seen.metadata()));
        }
    }

    List<CoordinatorReport> reports() {
        return members.values().stream()
                .filter(member -> member.state().isLive())
                .map(member -> member.metadata().coordinatorReport())
                .toList();
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(id -> stop(id.value()));
    }
}
