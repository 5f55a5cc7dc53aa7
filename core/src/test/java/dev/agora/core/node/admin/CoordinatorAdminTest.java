package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.admin.AdminException;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.spi.PropertySpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A form names a stored secret by the asterisks that it was shown. */
final class CoordinatorAdminTest {
    private static final Map<String, String> STORED = Map.of("url", "redis:6379", "authSecret", "old");

    private static Map<String, String> fields(Map<String, String> given) throws AdminException {
        return CoordinatorAdmin.withSecrets(
                given,
                STORED,
                List.of(
                        PropertySpec.address("url", "redis:1", "Server"),
                        PropertySpec.flag("useTls", true, "Encryption")));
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
    void sendsNoStoredSecretToAnotherPrimaryOfTheSameSentinels() {
        assertThatThrownBy(() -> CoordinatorAdmin.withSecrets(
                        Map.of("serviceName", "hers", "authSecret", "***"),
                        Map.of("serviceName", "ours", "authSecret", "old"),
                        List.of(PropertySpec.text("serviceName", "Name of the primary"))))
                .hasMessageContaining("type them again");
    }

    @Test
    void takesNoPlaceholderForAPassword() {
        assertThatThrownBy(() -> CoordinatorAdmin.withSecrets(Map.of("authSecret", "***"), Map.of(), List.of()))
                .hasMessageContaining("none is stored");
    }

    @Test
    void takesAnotherServerWithASecretThatIsTyped() throws AdminException {
        Map<String, String> given = Map.of("url", "other:6379", "authSecret", "new");

        assertThat(fields(given)).isEqualTo(given);
    }

    @Test
    void sendsNoStoredSecretWithOtherProtection() throws AdminException {
        assertThat(fields(Map.of("url", "***", "authSecret", "***", "useTls", "true")))
                .containsAllEntriesOf(STORED);
        assertThatThrownBy(() -> fields(Map.of("url", "***", "authSecret", "***", "useTls", "false")))
                .hasMessageContaining("type them again");
    }

    @Test
    void hidesACertificateThatComesWithItsKey() {
        var config = new CoordinatorConfig(
                "Kafka", true, Optional.empty(), Map.of("tlsCertificate", "-----BEGIN EC PRIVATE KEY-----"));

        assertThat(config.shown(Set.of())).containsEntry("tlsCertificate", "***");
    }

    @Test
    void keepsAStoredSecretWhenTheFormWritesTheSameValuesInItsOwnWay() throws AdminException {
        Map<String, String> stored = Map.of("urls", "a:1 ; b:2", "useTls", "True", "authSecret", "secret");
        Map<String, String> given = Map.of("urls", "a:1;b:2", "useTls", "true", "authSecret", "***");
        var properties = List.of(
                PropertySpec.addresses("urls", "a:1", "Servers"), PropertySpec.flag("useTls", false, "Encryption"));

        assertThat(CoordinatorAdmin.withSecrets(given, stored, properties)).containsEntry("authSecret", "secret");
    }
}
