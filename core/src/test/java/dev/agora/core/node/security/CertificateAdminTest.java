package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which node shows which certificate. */
class CertificateAdminTest {
    @Test
    void namesTheNodesAndAddsWhatOnlyOthersShow() throws IOException {
        ArrayNode list = (ArrayNode) json("[{'fingerprint':'aa'},{'fingerprint':'bb'}]");
        SortedMap<NodeId, JsonNode> answers = new TreeMap<>(Map.of(
                new NodeId(1), json("{'shown':[{'fingerprint':'aa'}]}"),
                new NodeId(2), json("{'shown':[{'fingerprint':'cc','source':'files'},{'fingerprint':'aa'}]}")));

        CertificateAdmin.addNodes(list, answers);

        assertThat(list)
                .containsExactly(
                        json("{'fingerprint':'aa','nodes':[1,2]}"),
                        json("{'fingerprint':'bb','nodes':[]}"),
                        json("{'fingerprint':'cc','source':'files','shownHere':false,'nodes':[2]}"));
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}
