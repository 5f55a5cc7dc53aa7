package dev.agora.core.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the status says of nodes that are silent. */
class NodeStatusTest {
    @Test
    void tellsExplainAndTheOverviewOfAnUnseenReplica() {
        ObjectNode status = JsonNodeFactory.instance.objectNode();

        NodeStatus.unseen(status, List.of(new NodeId(3)));

        assertThat(status.at("/troubles/0/node").asInt()).isEqualTo(3);
        assertThat(status.at("/troubles/0/reason").asText()).contains("start it again", "agora cluster remove 3");
        assertThat(status.at("/warnings/0").asText()).startsWith("node 3: nothing was heard of it");
    }

    @Test
    void missesAStoppedReplicaButNoStoppedFrontEnd() {
        assertThat(NodeStatus.silence(member(ReplicaKind.VOTER, MemberState.STOPPED), ""))
                .singleElement()
                .matches(trouble -> trouble.reason().contains("agora cluster remove 3"));
        assertThat(NodeStatus.silence(member(ReplicaKind.NONE, MemberState.STOPPED), ""))
                .isEmpty();
    }

    @Test
    void asksNobodyToRemoveAFrontEndThatDied() {
        assertThat(NodeStatus.silence(member(ReplicaKind.NONE, MemberState.DOWN), ""))
                .extracting(Trouble::reason)
                .containsExactly("it is down; it is a front end, and is forgotten unless it comes back");
    }

    private static Member member(ReplicaKind kind, MemberState state) {
        HostPort address = new HostPort("10.0.0.3", 7911);
        NodeMetadata metadata =
                new NodeMetadata(address, address, kind, Optional.empty(), new DataId(0, 3), List.of(), "1.0", 1, 0, 0);
        return new Member(new NodeId(3), new BootId(0, 3), state, metadata);
    }
}
