package dev.agora.core.raft.reads;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wireformat.raft.GroupAnswer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whom a front end relies on. In the wrong one of two clusters with its key its users do not exist, and their mail would bounce. */
class TwoClustersTest implements NodeRpc {
    private static final ClusterId OWN = new ClusterId(1, 1);
    private static final ClusterId OTHER = new ClusterId(2, 2);

    private final Lane lane = new Lane("raft");
    private final ServingReplica serving = new ServingReplica(this, lane, Ticker.system(), Duration.ofSeconds(1));
    private final Map<NodeId, GroupAnswer> answers = new HashMap<>();
    private final Set<NodeId> silent = new HashSet<>();

    @AfterEach
    void close() {
        lane.close();
    }

    @Test
    void waitsForItsOwnReplicasWhileTheyAreDown() {
        look(up(1, OWN));

        look(down(1, OWN), up(2, OTHER));

        assertThat(serving.node()).isEmpty();
        assertThat(serving.refusal().orElseThrow()).contains(OWN.toString(), OTHER.toString(), "restart");
        assertThat(serving.replacement()).isEmpty();
        look(up(1, OWN), up(2, OTHER));
        assertThat(serving.cluster()).contains(OWN);
        assertThat(serving.refusal()).isEmpty();
    }

    @Test
    void ignoresAnAnswerOfAnotherClusterThanGossipNames() {
        Member first = up(1, OWN);
        look(first);
        var _ = up(1, OTHER);

        look(first);

        assertThat(serving.node()).isEmpty();
    }

    @Test
    void asksToStartAgainWhenItsOnlyVoterIsOfANewCluster() {
        look(up(1, OWN));

        look(up(1, OTHER), down(3, OWN));

        assertThat(serving.node()).isEmpty();
        assertThat(serving.status().leader()).isEmpty();
        assertThat(serving.replacement().orElseThrow()).contains(OWN.toString(), OTHER.toString());
    }

    @Test
    void choosesNoneOfTwoAtItsStart() {
        look(up(1, OWN), up(2, OTHER));

        assertThat(serving.node()).isEmpty();
        assertThat(serving.refusal().orElseThrow()).contains(OWN.toString(), OTHER.toString(), "cluster recover");
        look(up(1, OWN), down(2, OTHER));
        assertThat(serving.cluster()).contains(OWN);
    }

    @Test
    void refusesAnotherClusterThanThatOfItsEarlierReplica() {
        lane.execute(() -> serving.keepTo(OWN));

        look(up(2, OTHER));

        assertThat(serving.node()).isEmpty();
        assertThat(serving.refusal().orElseThrow()).contains(OWN.toString(), "only copy", "as a voter");
        look(up(1, OWN), up(2, OTHER));
        assertThat(serving.cluster()).contains(OWN);
    }

    @Test
    void knowsNoLeaderWhileOnlyAFollowerAnswers() {
        Member leader = up(1, OWN);
        Member follower = up(2, OWN);
        answers.computeIfPresent(
                follower.id(), (_, own) -> own.toBuilder().setLeader(1).build());
        look(leader, follower);
        silent.add(leader.id());

        for (int looks = 0; looks < 8; looks++) {
            look(leader, follower);
        }

        assertThat(serving.node()).contains(follower.id());
        assertThat(serving.status().leader()).isEmpty();
        silent.clear();
        look(leader, follower);
        assertThat(serving.status().leader()).contains(leader.id());
    }

    /** Looks, and waits until the answers are heard. */
    private void look(Member... members) {
        Member self =
                member(9, ReplicaKind.NONE, MemberState.ALIVE, serving.status().cluster());
        MembershipView view = new MembershipView(self, List.of(members));
        CompletableFuture.runAsync(() -> serving.look(view), lane::execute).join();
        CompletableFuture.runAsync(() -> {}, lane::execute).join();
    }

    /** The only voter of a cluster, which answers from now on. */
    private Member up(int node, ClusterId cluster) {
        Founder voter = new Founder(new NodeId(node), new DataId(1, node));
        answers.put(
                voter.node(),
                GroupAnswer.newBuilder()
                        .setCluster(Records.write(cluster))
                        .setGroup(ByteString.copyFromUtf8(cluster.toString()))
                        .setLeader(node)
                        .addVoters(PeerNames.peerId(voter).toString())
                        .build());
        return member(node, ReplicaKind.VOTER, MemberState.ALIVE, Optional.of(cluster));
    }

    private static Member down(int node, ClusterId cluster) {
        return member(node, ReplicaKind.VOTER, MemberState.DOWN, Optional.of(cluster));
    }

    private static Member member(int node, ReplicaKind kind, MemberState state, Optional<ClusterId> cluster) {
        HostPort rpc = new HostPort("127.0.0.1", node);
        NodeMetadata metadata = new NodeMetadata(rpc, rpc, kind, cluster, new DataId(1, node), List.of(), "", 1);
        return new Member(new NodeId(node), new BootId(1, node), state, metadata);
    }

    @Override
    public void serve(String method, Handler handler) {}

    @Override
    public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
        if (silent.contains(node)) {
            return CompletableFuture.failedFuture(new RpcException(RpcException.Kind.NOT_SENT, "cut off", null));
        }
        return CompletableFuture.completedFuture(
                answers.getOrDefault(node, GroupAnswer.getDefaultInstance()).toByteArray());
    }
}
