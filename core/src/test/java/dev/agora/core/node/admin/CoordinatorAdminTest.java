package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.admin.AdminException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A form names a stored secret by the asterisks that it was shown. */
final class CoordinatorAdminTest {
    private static final Map<String, String> STORED = Map.of("url", "redis:6379", "authSecret", "old");

    private static Map<String, String> fields(Map<String, String> given) throws AdminException {
        return CoordinatorAdmin.withSecrets(given, STORED, Set.of("url"));
    }

    @Test
    void keepsAStoredSecretForTheSameServer() throws AdminException {
        assertThat(fields(Map.of("url", "***", "authSecret", "***", "timeout", "5")))
                .containsAllEntriesOf(STORED);
        assertThat(fields(Map.of("url", "redis:6379", "authSecret", "***"))).isEqualTo(STORED);
    }

    @Test
    void sendsNoStoredSecretToAnotherServer() {
        assertThatThrownBy(() -> fields(Map.of("url", "evil:6379", "authSecret", "***")))
                .hasMessageContaining("type them again");
        assertThatThrownBy(() -> fields(Map.of("authSecret", "***"))).hasMessageContaining("type them again");
    }

    @Test
    void takesAnotherServerWithASecretThatIsTyped() throws AdminException {
        Map<String, String> given = Map.of("url", "other:6379", "authSecret", "new");

        assertThat(fields(given)).isEqualTo(given);
    }
}
