package dev.agora.core.raft;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.recovery.Resolver;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.UnknownOutcomeException;
import dev.agora.core.wireformat.raft.RecoverAnswer;
import dev.agora.core.wireformat.raft.RecoverRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * Carries out an operator's choice of the data that a cluster goes on from, when no majority of its voters can come back, or when two clusters
 * have met. Needs no leader. The nodes that are not chosen set their replicas aside, join, and import what only they have. Safe for all threads.
 */
public final class Recovery {
    static final String METHOD = "raft-recover";
    /** Copying the state into a new epoch takes its time. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final NodeDriver driver;
    private final NodeRpc rpc;
    private final Lane lane;
    private final LaneAnswers answers;

    Recovery(NodeDriver driver, NodeRpc rpc, Lane lane) {
        this.driver = driver;
        this.rpc = rpc;
        this.lane = lane;
        this.answers = new LaneAnswers(lane);
    }

    void serve() {
        rpc.serveRecords(METHOD, RecoverRequest.parser(), (_, request) -> {
            String refusal =
                    answers.of(LIMIT, () -> obey(new NodeId(request.getNode()), Records.cluster(request.getCluster())));
            return RecoverAnswer.newBuilder().setRefusal(refusal).build();
        });
    }

    /** What the nodes in sight say of their replicas, this node first. */
    public List<Standing> standings() {
        return answers.of(() -> driver.standings().all());
    }

    /**
     * Lets the cluster go on from the replica of {@code chosen}. Blocks until that node has begun, or starts again to take its {@link Fallback} back.
     *
     * @throws IOException when the choice makes no sense or a node refuses; the message says why and what was not changed. An {@link UnknownOutcomeException} when a node does not answer
     */
    public void choose(NodeId chosen) throws IOException, InterruptedException {
        List<Standing> standings = standings();
        Standing target = standings.stream()
                .filter(standing -> standing.founder().node().equals(chosen))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "node " + chosen + " does not answer; 'agora cluster recover' lists those that do"));
        ClusterId cluster = target.cluster()
                .orElseThrow(() -> new IOException("node " + chosen + " holds no data; choose another one"));
        if (target.voters().isEmpty()) {
            throw new IOException("node " + chosen + " has only begun to copy the data; choose another one");
        }
        boolean isLed = hasUndisputedLeader(cluster, standings);
        List<Standing> others = standings.stream()
                .filter(standing ->
                        standing.cluster().filter(id -> !id.equals(cluster)).isPresent())
                .toList();
        if (isLed && others.isEmpty()) {
            throw new IOException(
                    "cluster " + cluster + " has a leader and is the only one in sight: there is nothing to recover");
        }
        if (!isLed) {
            order(chosen, chosen, cluster);
        }
        for (Standing other : others) {
            order(other.founder().node(), chosen, cluster);
        }
    }

    /** Replicas do not follow a leader that they have outgrown. If they cannot elect their own, the operator has to choose. */
    private static boolean hasUndisputedLeader(ClusterId cluster, List<Standing> standings) {
        List<Standing> ours =
                standings.stream().filter(standing -> standing.isOf(cluster)).toList();
        List<Standing> leaderless =
                ours.stream().filter(standing -> !standing.stage().isLed()).toList();
        return leaderless.size() < ours.size()
                && ours.stream()
                        .noneMatch(leader -> leaderless.stream()
                                .anyMatch(other -> Resolver.isOutgrown(
                                        leader, other, other.last().index())));
    }

    private void order(NodeId node, NodeId chosen, ClusterId cluster) throws IOException, InterruptedException {
        RecoverRequest request = RecoverRequest.newBuilder()
                .setNode(chosen.value())
                .setCluster(Records.write(cluster))
                .build();
        String refusal;
        try {
            refusal = RecoverAnswer.parseFrom(rpc.call(node, METHOD, request.toByteArray(), LIMIT)
                            .toCompletableFuture()
                            .get())
                    .getRefusal();
        } catch (ExecutionException failure) {
            throw new UnknownOutcomeException(
                    "node " + node + " may still follow the choice (" + failure.getMessage()
                            + "). A long log takes minutes: choose no other node before 'agora cluster recover' lists this one again");
        }
        if (!refusal.isEmpty()) {
            throw new IOException("node " + node + " did not follow the choice: " + refusal);
        }
    }

    /** Returns why the order is refused; empty when it is carried out. */
    private String obey(NodeId chosen, ClusterId cluster) {
        lane.requireOwner();
        Standing self = driver.standings().own();
        Founder founder = self.founder();
        Optional<ClusterId> own = self.cluster();
        if (!founder.node().equals(chosen)) {
            if (own.isPresent() && !own.get().equals(cluster)) {
                driver.yieldTo(cluster);
            }
            return "";
        }
        if (own.isEmpty() || !own.get().equals(cluster)) {
            return "it holds no data of cluster " + cluster;
        }
        if (self.stage().isLed()
                && hasUndisputedLeader(cluster, driver.standings().all())) {
            return "its cluster has a leader";
        }
        Optional<String> unfit = driver.unfitness();
        if (unfit.isPresent()) {
            return "it " + unfit.get();
        }
        // A replica gives way only to a higher epoch than its own.
        return driver.beginEpoch(Standing.nextEpoch(driver.standings().highestEpoch(), founder.node()))
                ? ""
                : "its log says why";
    }
}
