package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import org.junit.jupiter.api.Test;

/** Which passwords an administrator may set. */
class AdminCommandsTest {
    @Test
    void refusesAPasswordOfFewerThanEightCharacters() throws AdminException {
        assertThat(AdminCommands.password(given("12345678"))).isEqualTo("12345678");
        assertThatThrownBy(() -> AdminCommands.password(given("1234567"))).hasMessageContaining("--force");
        assertThatThrownBy(() -> AdminCommands.password(given("🔑".repeat(4)))).hasMessageContaining("--force");
    }

    @Test
    void acceptsAShortPasswordByForce() throws AdminException {
        assertThat(AdminCommands.password(given("x").put("force", true))).isEqualTo("x");
    }

    private static ObjectNode given(String password) {
        return JsonNodeFactory.instance.objectNode().put("password", password);
    }
}
