package dev.agora.coordinator.redis;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.StatefulRedisConnection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Picks any node of a Redis Cluster, because the cluster bus carries each message to the subscribers of all nodes.
 * Learns the nodes from the cluster, and reports when the one it is linked to does not reach others.
 */
final class ClusterFinder implements ServerFinder {
    private final List<RedisServer> seeds;
    private final RedisSettings.Mode.Cluster mode;
    private final CoordinatorContext context;
    private List<RedisServer> known;
    private List<String> unreachable = List.of();
    private List<ClusterNode> nodes = List.of();
    private @Nullable RedisServer last;

    ClusterFinder(List<RedisServer> seeds, RedisSettings.Mode.Cluster mode, CoordinatorContext context) {
        this.seeds = seeds;
        this.mode = mode;
        this.context = context;
        this.known = seeds;
    }

    /** The node's id spreads the cluster's nodes over those of Redis. Later the last one has failed, so it is the one behind that. */
    @Override
    public RedisServer candidate() {
        last = known.get(Math.floorMod(last == null ? context.nodeId() : known.indexOf(last) + 1, known.size()));
        return last;
    }

    @Override
    public int attempts() {
        return Math.min(mode.retries() + 1, known.size());
    }

    @Override
    public String look(RedisServer server, StatefulRedisConnection<String, Payload> connection) {
        String where = "Redis at " + server.shown();
        Hello hello = Hello.of(connection);
        if (!hello.mode().isEmpty() && !hello.mode().equals("cluster")) {
            throw CoordinatorException.config(
                    "WRONG_KIND_OF_SERVER",
                    where + " is no node of a cluster but " + hello.mode()
                            + "; choose the type Redis or RedisSentinel, or mend the address");
        }
        try {
            String table = connection.sync().clusterNodes();
            if (table.matches(".* connected\\s*")) { // One line, and no slots at its end.
                throw CoordinatorException.passing(
                        "SERVER_NOT_READY", where + " is in no cluster; add it, or mend urls");
            }
            nodes = ClusterNode.all(table, server);
        } catch (RedisCommandExecutionException refused) {
            // A user without the right to ask never sees the nodes. A busy server will tell them again.
            nodes = String.valueOf(refused.getMessage()).startsWith("NOPERM") ? List.of() : nodes;
        }
        Stream<ClusterNode> usable = nodes.stream().filter(node -> mode.replicas() || !node.isReplica());
        known = Stream.concat(seeds.stream(), usable.map(ClusterNode::server))
                .distinct()
                .toList();
        if (hello.isReplica() && !mode.replicas()) { // Only now: after a fail-over all seeds may be replicas.
            throw CoordinatorException.passing(
                    "NOT_PRIMARY", where + " is a replica; give the address of a primary, or set readFromReplicas");
        }
        List<String> before = unreachable;
        unreachable = nodes.stream()
                .filter(node -> !node.isReached())
                .map(node -> node.server().shown())
                .sorted()
                .toList();
        if (!unreachable.equals(before)) {
            context.reporter()
                    .possibleGap("the nodes that " + where + " does not reach changed from " + before + " to "
                            + unreachable);
        }
        return unreachable.isEmpty()
                ? ""
                : where + " does not reach the cluster's nodes at " + String.join(", ", unreachable)
                        + "; start or mend them, or let the cluster forget them";
    }
}
