package dev.agora.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

/** The words that the audit trail keeps of a call. */
class AdminMethodTest {
    @Test
    void namesTheCoordinatorInUseWhenNoTypeIsGiven() {
        AdminMethod method = AdminMethod.of("x:Coordinator/test").orElseThrow();
        ObjectNode arguments = JsonNodeFactory.instance.objectNode();

        assertThat(method.deed(arguments)).contains("tried the coordinator in use");
        assertThat(method.deed(arguments.put("type", "Nats"))).contains("tried the coordinator Nats");
    }

    @Test
    void tellsAnAddedAliasFromARemovedOne() {
        AdminMethod method = AdminMethod.of("x:Account/setAlias").orElseThrow();
        ObjectNode arguments =
                JsonNodeFactory.instance.objectNode().put("address", "a@b").put("alias", "c@d");

        assertThat(method.deed(arguments.put("present", true))).contains("added the alias c@d of a@b");
        assertThat(method.deed(arguments.put("present", false))).contains("removed the alias c@d of a@b");
    }
}
