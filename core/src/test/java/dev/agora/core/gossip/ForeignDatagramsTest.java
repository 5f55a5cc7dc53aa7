package dev.agora.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.spi.tck.LogLines;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who is named as a sender of datagrams that cannot be opened, and how often. */
class ForeignDatagramsTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final ForeignDatagrams foreign = new ForeignDatagrams();
    private final LogLines lines = new LogLines(ForeignDatagrams.class.getName());

    @AfterEach
    void close() {
        lines.close();
    }

    private static InetSocketAddress address(int last, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral("10.0.0." + last), port);
    }

    @Test
    void namesEachSenderOnceAMinuteHoweverMuchItSends() {
        for (int second = 0; second < 119; second++) {
            foreign.note(address(2, 1179), true);
            foreign.note(address(3, 1179), true);
            foreign.tell(second * Duration.ofSeconds(1).toNanos());
        }

        assertThat(lines.with("node at 10.0.0.2:1179 has another cluster key")).hasSize(2);
        assertThat(lines.with("node at 10.0.0.3:1179 has another cluster key")).hasSize(2);
    }

    @Test
    void forgetsASenderThatIsSilentForAMinute() {
        foreign.note(address(2, 1179), true);
        foreign.tell(0);
        assertThat(foreign.hasOtherKey(new HostPort("10.0.0.2", 1179))).isTrue();

        foreign.tell(MINUTE);

        assertThat(foreign.hasOtherKey(new HostPort("10.0.0.2", 1179))).isFalse();
        assertThat(foreign.total()).isOne();
    }

    @Test
    void stopsNamingANodeOnceItHasTheKey() {
        foreign.note(address(2, 1179), true);
        foreign.note(address(3, 1179), true);

        foreign.opened(address(2, 1179));
        foreign.tell(0);

        assertThat(foreign.otherKeys()).containsExactly("10.0.0.3:1179");
        assertThat(lines.with("WARN", "10.0.0.2")).isEmpty();
        foreign.note(address(2, 1179), true);
        assertThat(foreign.otherKeys()).hasSize(2);
    }

    @Test
    void bringsForgedAddressesUnderOneName() {
        for (int port = 1; port <= 10_000; port++) {
            foreign.note(address(2, port), true);
        }

        foreign.tell(0);

        assertThat(lines.all()).hasSizeLessThan(40);
        assertThat(lines.has("other addresses")).isTrue();
    }
}
