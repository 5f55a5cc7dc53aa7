package dev.agora.core.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Strangers with many addresses at the port between nodes. */
final class HandshakesTest {
    private final Handshakes handshakes = new Handshakes();

    @ParameterizedTest
    @CsvSource({"2001:db8::%d, 64", "2001:db8:%d::1, 256"})
    void keepsTheLatestOfOneNetworkAndOfAll(String addresses, int kept) {
        List<EmbeddedChannel> all = IntStream.range(0, 300)
                .mapToObj(number -> from(addresses.formatted(number)))
                .toList();

        all.forEach(handshakes::begin);

        assertThat(all).filteredOn(EmbeddedChannel::isOpen).isEqualTo(all.subList(300 - kept, 300));
    }

    private static EmbeddedChannel from(String address) {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
            }
        };
    }
}
