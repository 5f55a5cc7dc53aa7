package dev.agora.core.membership;

import dev.agora.core.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Membership without gossip: the test says who is there, and tells the listeners itself.
 *
 * @param describing takes what this node says of itself
 */
public record FakeMembership(
        Supplier<MembershipView> views,
        Collection<Consumer<MembershipEvent>> listeners,
        Consumer<UnaryOperator<NodeMetadata>> describing)
        implements Membership {
    /** A view in which nothing that the node says of itself shows. */
    public static Membership of(Supplier<MembershipView> views) {
        return new FakeMembership(views, new CopyOnWriteArrayList<>(), _ -> {});
    }

    /** A node that sees no other one. */
    public static Membership alone(Member self) {
        return of(() -> new MembershipView(self, List.of(self)));
    }

    /** One of the nodes in a map that all of them share. */
    public static Membership among(Map<NodeId, Member> members, NodeId self) {
        return new FakeMembership(
                () -> new MembershipView(
                        Objects.requireNonNull(members.get(self)), List.copyOf(new TreeMap<>(members).values())),
                new CopyOnWriteArrayList<>(),
                change -> describe(members, self, change));
    }

    /** Changes what a node of the map says of itself, if it is there. */
    public static void describe(Map<NodeId, Member> members, NodeId node, UnaryOperator<NodeMetadata> change) {
        members.computeIfPresent(
                node, (_, was) -> new Member(node, was.boot(), was.state(), change.apply(was.metadata())));
    }

    @Override
    public void describe(UnaryOperator<NodeMetadata> change) {
        describing.accept(change);
    }

    @Override
    public MembershipView view() {
        return views.get();
    }

    @Override
    public Registration listen(Consumer<MembershipEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
