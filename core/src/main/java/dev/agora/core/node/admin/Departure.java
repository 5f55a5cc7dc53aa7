package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.membership.GossipMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.log.LogStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes a node out of the cluster for good: this one ({@code cluster leave}) or another ({@code cluster remove}). Safe for all threads. */
record Departure(GossipMembership membership, RaftNode raft, Runnable stop) {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    /** The answer reaches the operator before the node closes its socket. */
    private static final long STOP_DELAY_MILLIS = 500;

    JsonNode leave(JsonNode arguments) throws AdminException {
        NodeId self = membership.view().self().id();
        AdminWrites.changeGroup(() -> raft.leave(LIMIT));
        membership.leave();
        CompletableFuture.delayedExecutor(STOP_DELAY_MILLIS, TimeUnit.MILLISECONDS)
                .execute(stop);
        return JsonNodeFactory.instance.objectNode().put("node", self.value());
    }

    JsonNode remove(JsonNode arguments) throws AdminException {
        NodeId gone = node(AdminHandler.required(arguments, "node"));
        if (gone.equals(membership.view().self().id())) {
            throw new AdminException("node " + gone + " is this node itself; use 'agora cluster leave'");
        }
        requireKnown(gone, membership.view(), raft.status());
        AdminWrites.changeGroup(() -> raft.remove(gone, LIMIT));
        membership.remove(gone);
        return JsonNodeFactory.instance.objectNode().put("node", gone.value());
    }

    /** Refuses a node that neither gossip nor the group knows. A front end is in gossip alone, a voter that died long ago in the group alone. */
    static void requireKnown(NodeId node, MembershipView view, LogStatus group) throws AdminException {
        List<NodeId> members = view.members().stream().map(Member::id).toList();
        List<Integer> known = Stream.of(members, group.replicas())
                .flatMap(List::stream)
                .map(NodeId::value)
                .distinct()
                .sorted()
                .toList();
        if (!known.contains(node.value())) {
            throw new AdminException("there is no node " + node + " to remove; this node knows "
                    + known.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
    }

    /** A node id that an operator typed. */
    static NodeId node(String text) throws AdminException {
        try {
            return new NodeId(Integer.parseInt(text));
        } catch (IllegalArgumentException wrong) {
            throw new AdminException("'" + text + "' is no node id; 'agora cluster status' shows them", wrong);
        }
    }
}
