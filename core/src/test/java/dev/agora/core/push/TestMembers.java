package dev.agora.core.push;

import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Members that live as long as the test says; this node is the first. Safe for all threads. */
public final class TestMembers implements Membership {
    private final List<Consumer<MembershipEvent>> listeners = new CopyOnWriteArrayList<>();
    private volatile List<Member> members;

    /** Members with these ids. */
    public TestMembers(int... ids) {
        members =
                Arrays.stream(ids).mapToObj(id -> member(id, ReplicaKind.VOTER)).toList();
    }

    private static Member member(int id, ReplicaKind kind) {
        HostPort nowhere = new HostPort("192.0.2." + id, 7911);
        return new Member(
                new NodeId(id),
                new BootId(1, id),
                MemberState.ALIVE,
                new NodeMetadata(nowhere, nowhere, kind, Optional.empty(), new DataId(1, id), List.of(), "", 3)
                        .withCoordinator(CoordinatorState.UNKNOWN));
    }

    /** It starts again, and does not get past opening its store. */
    static NodeMetadata opening(NodeMetadata said) {
        return said.withCoordinator(CoordinatorState.STARTING);
    }

    static NodeMetadata shutOut(NodeMetadata said) {
        return said.withShutOutBy(Optional.of(new NodeId(1)));
    }

    /** The second of two members says something else of itself. */
    void describeOther(UnaryOperator<NodeMetadata> change) {
        Member other = members.getLast();
        Member changed = new Member(other.id(), other.boot(), other.state(), change.apply(other.metadata()));
        members = List.of(members.getFirst(), changed);
        listeners.forEach(listener -> listener.accept(new MembershipEvent.Described(changed)));
    }

    /** Each member, in order, is of one of these clusters from now on. */
    public void belongTo(ClusterId... clusters) {
        members = IntStream.range(0, clusters.length)
                .mapToObj(index -> {
                    Member one = members.get(index);
                    return new Member(
                            one.id(), one.boot(), one.state(), one.metadata().withCluster(clusters[index]));
                })
                .toList();
    }

    void addFrontEnds(int... ids) {
        members = Stream.concat(members.stream(), Arrays.stream(ids).mapToObj(id -> member(id, ReplicaKind.NONE)))
                .toList();
    }

    /** All but this node die. */
    void killOthers() {
        Member self = members.getFirst();
        members = List.of(self);
        listeners.forEach(listener -> listener.accept(new MembershipEvent.Described(self)));
    }

    @Override
    public MembershipView view() {
        return new MembershipView(members.getFirst(), members);
    }

    @Override
    public Registration listen(Consumer<MembershipEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void describe(UnaryOperator<NodeMetadata> change) {
        throw new UnsupportedOperationException("nothing here says anything of itself");
    }
}
