package dev.agora.core.wire.lmtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.LmtpConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.runtime.RecentTrouble;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.wire.net.RecordedConnection;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Who gets a greeting, and for how long. */
final class LmtpConnectionTest {
    private static final LmtpConfig CONFIG =
            new LmtpConfig(new PortSetting(0, true), "127.0.0.1", List.of("192.0.2.7"), 20_000, false);

    @Test
    void turnsAnotherAddressAwayInPlaceOfTheGreeting() {
        RecordedConnection connection = greeted("192.0.2.8");

        assertThat(connection.sent()).startsWith("421 4.7.1 test").endsWith("\r\n");
        assertThat(connection.isClosing()).isTrue();
    }

    @Test
    void endsOnlyATransactionThatStaysOpen() {
        RecordedConnection connection = new RecordedConnection(InetAddress.getLoopbackAddress());
        LmtpConnection lmtp = open(connection);

        for (String line : List.of("LHLO mta", "MAIL FROM:<>", "RSET\r\nMAIL FROM:<>", "NOOP")) {
            assertThat(connection.isClosing()).as("before %s", line).isFalse();
            lmtp.received(StandardCharsets.US_ASCII.encode(line + "\r\n"));
            connection.advance(Duration.ofMinutes(15));
        }
        lmtp.closed();

        assertThat(connection.sent()).endsWith("421 4.4.2 test The transaction takes too long\r\n");
        assertThat(connection.isClosing()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.7", "127.0.0.1", "::1"})
    void greetsATrustedAddressAndLoopback(String address) {
        RecordedConnection connection = greeted(address);

        assertThat(connection.sent()).startsWith("220 test");
        assertThat(connection.isClosing()).isFalse();
    }

    private static RecordedConnection greeted(String address) {
        RecordedConnection connection = new RecordedConnection(InetAddress.ofLiteral(address));
        var _ = open(connection);
        return connection;
    }

    private static LmtpConnection open(RecordedConnection connection) {
        LmtpConnection lmtp = new LmtpConnection(
                connection,
                CONFIG,
                "test",
                AddressRanges.parse(CONFIG.trustedIps()),
                new Nobody(),
                new ReceivedLines("test", WallClock.system()),
                new RecentTrouble(LoggerFactory.getLogger(LmtpServer.class), Ticker.system()));
        lmtp.opened();
        return lmtp;
    }

    /** Nobody has an account. */
    private record Nobody() implements DeliveryService {
        @Override
        public Resolution resolve(String address) {
            return new Resolution.NoSuchUser();
        }

        @Override
        public Spool spool() {
            return new Spool(() -> {
                throw new IllegalStateException("no message comes here");
            });
        }

        @Override
        public List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message) {
            return List.of();
        }
    }
}
