package dev.agora.core.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agora.core.model.NodeId;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Settings that differ between nodes. */
class SettingsDriftTest {
    @Test
    void namesEachValueWithItsNodes() {
        Map<NodeId, JsonNode> settings =
                Map.of(new NodeId(3), size("100MiB"), new NodeId(2), size("50MiB"), new NodeId(1), size("100MiB"));

        assertThat(SettingsDrift.among(settings))
                .containsExactly(
                        "lmtp.max-size differs (100MiB on node 1, node 3; 50MiB on node 2): set it alike on all nodes");
    }

    @Test
    void passesOverANodeOfAnOlderVersion() {
        assertThat(SettingsDrift.among(Map.of(new NodeId(1), size("50MiB"), new NodeId(2), MissingNode.getInstance())))
                .isEmpty();
    }

    private static JsonNode size(String value) {
        return JsonNodeFactory.instance.objectNode().put("lmtp.max-size", value).put("raft.max-voters", "5");
    }
}
