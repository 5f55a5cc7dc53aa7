package dev.agora.core.node.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the peer-to-peer coordinator listens for an advertised host. */
class BusPortTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.2, 127.0.0.2", "203.0.113.9, 0.0.0.0", "localhost, 0.0.0.0", "absent.invalid, 0.0.0.0"})
    void listensOnTheBindAddressUnlessTheHostIsReachedHere(String advertised, String listening) {
        assertThat(BusPort.listening(new HostPort(advertised, 8911), "0.0.0.0"))
                .isEqualTo(new HostPort(listening, 8911));
    }
}
