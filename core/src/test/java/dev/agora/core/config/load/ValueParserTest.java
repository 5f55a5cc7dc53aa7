package dev.agora.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.agora.core.config.keys.ConfigKey;
import dev.agora.core.config.keys.ConfigKeys;
import dev.agora.core.model.HostPort;
import dev.agora.core.security.AddressRange;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses in all their written forms. */
class ValueParserTest {
    private static final ConfigKey SEEDS = ConfigKeys.key("cluster.seed-nodes");
    private static final ConfigKey RANGES = ConfigKeys.key("security.allowed-ips");

    @ParameterizedTest
    @CsvSource({
        "10.0.0.5, 10.0.0.5, 0",
        "10.0.0.5:7912, 10.0.0.5, 7912",
        "mail1.example.org:1179, mail1.example.org, 1179",
        "[fd00::5]:1179, fd00::5, 1179",
        "[fd00::5], fd00::5, 0",
        "fd00::5, fd00::5, 0",
        "fd00::, fd00::, 0"
    })
    void readsEachFormOfASeed(String text, String host, int port) {
        assertThat(ValueParser.parse(SEEDS, text)).isEqualTo(Optional.of(List.of(new HostPort(host, port))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " ", "host:", "host:0", "host:65536", "host:abc", "[fd00::5", "[fd00::5]x", "two words:1"})
    void refusesASeedThatIsNoAddress(String text) {
        assertThat(ValueParser.parse(SEEDS, text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10/8", "10.1/16", "192.168.1", "10.0.0.0/33", "10.0.0.0/", "fd00::/129", "mail"})
    void refusesARangeThatTheNodeCouldNotRead(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> AddressRange.parse(text));
        assertThat(ValueParser.parse(RANGES, text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/8", "192.0.2.7", "0.0.0.0/0", "fd00::/64", "::1"})
    void takesARangeThatTheNodeCanRead(String text) {
        assertThat(AddressRange.parse(text).prefix()).isNotNegative();
        assertThat(ValueParser.parse(RANGES, text)).isEqualTo(Optional.of(List.of(text)));
    }
}
