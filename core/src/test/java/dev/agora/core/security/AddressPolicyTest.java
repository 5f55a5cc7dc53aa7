package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.ProxyConfig;
import dev.agora.core.config.SecurityConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whom the settings protect from automatic blocks. */
final class AddressPolicyTest {
    @Test
    void trustsEveryListedProxy() {
        SecurityConfig security = new SecurityConfig(1, 1, Duration.ZERO, Duration.ZERO, List.of(), List.of(), false);
        ProxyConfig proxy =
                new ProxyConfig(List.of("10.0.0.1"), List.of("10.0.0.2"), List.of("10.0.0.3"), List.of("10.0.0.4"));

        assertThat(AddressPolicy.of(security, proxy, List.of()).trusted())
                .isEqualTo(AddressRanges.parse(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4")));
    }
}
