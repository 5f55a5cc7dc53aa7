package dev.agora.core.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the status says of a replica that membership does not know. */
class NodeStatusTest {
    @Test
    void tellsExplainAndTheOverviewOfAnUnseenReplica() {
        ObjectNode status = JsonNodeFactory.instance.objectNode();

        NodeStatus.unseen(status, List.of(new NodeId(3)));

        assertThat(status.at("/troubles/0/node").asInt()).isEqualTo(3);
        assertThat(status.at("/troubles/0/reason").asText()).contains("start it again", "agora cluster remove 3");
        assertThat(status.at("/warnings/0").asText()).startsWith("node 3: nothing was heard of it");
    }
}
