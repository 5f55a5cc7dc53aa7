package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What a client of JMAP sees when its account gets another address. */
class RenamedUserTest extends OnJmapNode {
    private static final String NEW = "karenina@example.org";

    @Test
    void learnsTheNewAddressOfItsIdentityAndKeepsTheSignature() throws IOException {
        String id = node.call("Identity/get", "{}").at("/list/0/id").asText();
        node.call("Identity/set", "{'update':{'" + id + "':{'textSignature':'Anna'}}}");
        String state = node.call("Identity/get", "{}").path("state").asText();

        node.node.write(new Command.RenameAccount(node.account, NEW));

        assertThat(node.call("Identity/changes", "{'sinceState':'" + state + "'}")
                        .path("updated"))
                .map(JsonNode::asText)
                .containsExactly(id);
        JsonNode identity = node.call("Identity/get", "{}").at("/list/0");
        assertThat(identity.path("email").asText()).isEqualTo(NEW);
        assertThat(identity.path("textSignature").asText()).isEqualTo("Anna");
    }

    @Test
    void learnsItAlsoWhenItNeverChangedTheIdentity() throws IOException {
        String state = node.call("Identity/get", "{}").path("state").asText();

        node.node.write(new Command.RenameAccount(node.account, NEW));

        assertThat(node.call("Identity/changes", "{'sinceState':'" + state + "'}")
                        .path("updated"))
                .hasSize(1);
        assertThat(node.call("Identity/get", "{}").path("list"))
                .map(identity -> identity.path("email").asText())
                .containsExactly(NEW);
    }
}
