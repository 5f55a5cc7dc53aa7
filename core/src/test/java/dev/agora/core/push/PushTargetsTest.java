package dev.agora.core.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.security.AddressRanges;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user chooses where a node posts to, but not among what only the node can reach. */
class PushTargetsTest {
    private static final PushTargets TARGETS =
            new PushTargets(AddressRanges.parse(List.of("10.1.0.0/16")), () -> Set.of("198.51.100.7", "2001:db8::7"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "0.0.0.0",
                "10.0.0.1",
                "172.20.1.1",
                "192.168.1.1",
                "169.254.169.254",
                "100.64.0.1",
                "224.0.0.1",
                "198.51.100.7",
                "::1",
                "::",
                "fe80::1",
                "fc00::1",
                "::ffff:127.0.0.1",
                "64:ff9b::7f00:1",
                "64:ff9b::169.254.169.254",
                "64:ff9b::198.51.100.7",
                "64:ff9b:1::93.184.215.14",
                "2002:7f00:1::",
                "2001:db8::7"
            })
    void refusesPrivateAddressesAndThoseOfTheCluster(String address) throws UnknownHostException {
        assertThat(TARGETS.isOpen(InetAddress.getByName(address))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"93.184.215.14", "2606:2800:21f:cb07::1", "10.1.2.3", "64:ff9b::193.184.215.14"})
    void takesPublicAddressesAndThoseThatTheOperatorAllows(String address) throws UnknownHostException {
        assertThat(TARGETS.isOpen(InetAddress.getByName(address))).isTrue();
    }

    /** Java turns a mapped address into IPv4 when it is written out, but not when an AAAA record gives it. */
    @ParameterizedTest
    @ValueSource(strings = {"7f000001", "a9fea9fe", "c6336407"})
    void refusesAnAddressThatTheDnsMapsIntoIpv6(String ipv4) throws UnknownHostException {
        byte[] mapped = HexFormat.of().parseHex("00000000000000000000ffff" + ipv4);

        assertThat(TARGETS.isOpen(Inet6Address.getByAddress("push.example", mapped, -1)))
                .isFalse();
    }

    @Test
    void saysWhyAHostIsRefusedAndHowToAllowIt() {
        assertThatThrownBy(() -> TARGETS.resolve("localhost"))
                .isInstanceOf(UnknownHostException.class)
                .hasMessageContainingAll("localhost", "push.allow");
    }
}
