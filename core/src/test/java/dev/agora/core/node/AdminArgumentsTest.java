package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.admin.AdminException;
import dev.agora.core.node.admin.TokenAdmin;
import dev.agora.core.node.security.AddressAdmin;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times and texts of blocks and tokens, as a program may send them. */
class AdminArgumentsTest {
    @ParameterizedTest
    @ValueSource(strings = {"-1", "1.5", "\"1h\"", "1000000000000000000", "18446744073709551617"})
    void refusesATimeThatIsNoFittingNumber(String time) {
        assertThatThrownBy(() -> AddressAdmin.time(given("forMillis", time))).isInstanceOf(AdminException.class);
        assertThatThrownBy(() -> TokenAdmin.validity(given("days", time))).isInstanceOf(AdminException.class);
    }

    @Test
    void takesFittingTimes() throws Exception {
        assertThat(TokenAdmin.validity(given("days", "3650"))).hasDays(3650);
        assertThat(AddressAdmin.time(given("forMillis", "5"))).contains(Duration.ofMillis(5));
        assertThat(AddressAdmin.time(given("forMillis", "0"))).isEmpty();
        assertThat(AddressAdmin.time(given("forMillis", "null"))).isEmpty();
    }

    @Test
    void refusesAReasonThatATerminalWouldObey() {
        assertThatThrownBy(() -> AddressAdmin.reason(given("reason", "\"\\u001b[2J\"")))
                .hasMessageContaining("control character");
    }

    private static JsonNode given(String name, String json) throws JsonProcessingException {
        return new ObjectMapper().readTree("{\"" + name + "\":" + json + "}");
    }
}
