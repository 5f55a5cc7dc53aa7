package dev.agora.core.raft;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.wireformat.raft.JoinAnswer;
import dev.agora.core.wireformat.raft.JoinRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks members of a cluster to take this node in, one call at a time. Confined to the raft lane. */
final class Joining {

    private final RaftConfig settings;
    private final DataDirectory directory;
    private final Membership membership;
    private final NodeRpc rpc;
    private final Lane lane;
    private final Hears hears;
    private final CompletableFuture<NodeId> removal = new CompletableFuture<>();

    /** Set by the thread that starts the node, read by the lane; null until then. */
    private volatile @Nullable Function<NodeId, CompletionStage<Void>> preparation;

    private boolean isPreparing;

    /** Why the last preparation failed, as the end of a sentence; empty when none did. */
    private String unprepared = "";

    private boolean isPrepared;
    private boolean asking;
    private Optional<NodeId> toldLeader = Optional.empty();

    /** What the answers come to. */
    interface Hears {
        /** The node may start an empty replica of this log. */
        void starts(ClusterEpoch log, NodeId says);

        /** The node is a founder of a cluster that was formed without it. */
        void founds(Founding founding);

        /** The node waits, and why; empty when it need not. */
        void waits(String reason);
    }

    Joining(RaftConfig settings, DataDirectory directory, Membership membership, NodeRpc rpc, Lane lane, Hears hears) {
        this.settings = settings;
        this.directory = directory;
        this.membership = membership;
        this.rpc = rpc;
        this.lane = lane;
        this.hears = hears;
    }

    /** See {@link RaftNode#removal}. Safe for all threads. */
    CompletionStage<NodeId> removal() {
        return removal;
    }

    /** See {@link RaftNode#prepareJoin}. Safe for all threads. */
    void prepareBy(Function<NodeId, CompletionStage<Void>> prepare) {
        preparation = prepare;
    }

    /** Asks whether to start a replica, once this empty node is prepared. A preparation that failed is repeated at the next call. */
    void prepareAndAsk(NodeId member) {
        if (isPrepared) {
            ask(member, false, 0);
            return;
        }
        Function<NodeId, CompletionStage<Void>> prepare = preparation;
        if (prepare != null && !isPreparing) {
            isPreparing = true;
            var _ = prepare.apply(member)
                    .whenComplete((_, failure) -> lane.execute(() -> {
                        isPreparing = false;
                        isPrepared = failure == null;
                        unprepared = failure == null
                                ? ""
                                : "; it asked node " + member + ": "
                                        + Causes.unwrapped(failure).getMessage();
                    }));
        }
        hears.waits("waits for the large messages of the cluster, fetched before it joins" + unprepared);
    }

    /** Asks the leader that was named last, or {@code otherwise}, whether to start a replica, or to admit the one that runs. */
    void ask(NodeId otherwise, boolean isRunning, long applied) {
        NodeId node = toldLeader.orElse(otherwise);
        toldLeader = Optional.empty();
        if (asking || node.equals(directory.identity().node())) {
            return;
        }
        asking = true;
        Identity identity = directory.identity();
        JoinRequest.Builder request = JoinRequest.newBuilder()
                .setData(Records.write(identity.data()))
                .setBoot(Records.write(membership.view().self().boot()))
                .setReadOnly(settings.replica() == ReplicaKind.READ_ONLY)
                .setReady(isRunning)
                .setApplied(applied);
        identity.cluster().ifPresent(cluster -> request.setCluster(Records.write(cluster)));
        rpc.callForRecord(
                        node,
                        GroupKeeper.JOIN,
                        request.build().toByteArray(),
                        JoinAnswer.parser(),
                        settings.rpcTimeout())
                .whenComplete((answer, failure) -> lane.execute(() -> {
                    asking = false;
                    if (failure != null) {
                        hears.waits("waits for node " + node + ", asked to join: "
                                + Causes.unwrapped(failure).getMessage());
                    } else {
                        answered(node, answer);
                    }
                }));
    }

    private void answered(NodeId node, JoinAnswer answer) {
        if (answer.getRemoved()) {
            removal.complete(node);
        }
        switch (answer.getKind()) {
            case START -> hears.starts(new ClusterEpoch(Records.cluster(answer.getCluster()), answer.getEpoch()), node);
            case FOUND -> hears.founds(Records.read(answer.getFounding()));
            case ASK -> toldLeader = Optional.of(new NodeId(answer.getLeader()));
            case REFUSED -> hears.waits("is refused by node " + node + ": " + answer.getReason());
            case MEMBER -> hears.waits("");
            default -> hears.waits("waits to join: " + answer.getReason());
        }
    }
}
