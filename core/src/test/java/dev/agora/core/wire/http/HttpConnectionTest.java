package dev.agora.core.wire.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.net.RecordedConnection;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a body may drip in. */
class HttpConnectionTest {
    @ParameterizedTest
    @CsvSource({"false, 1", "true, 15"})
    void givesAStrangerLessTimeThanAUser(boolean isUser, int minutes) {
        RecordedConnection connection = new RecordedConnection(InetAddress.getLoopbackAddress());
        HttpService service = exchange -> {
            if (isUser) {
                exchange.loggedIn(new AccountId(1));
            }
            return HttpBody.IGNORED;
        };
        HttpConnection http = new HttpConnection(
                connection,
                service,
                ProtocolWatch.none(),
                Allowance.UNBOUNDED,
                AddressRanges.none(),
                WallClock.system());
        http.opened();
        http.received(StandardCharsets.US_ASCII.encode("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n"));

        connection.advance(Duration.ofMinutes(minutes).minusSeconds(1));
        http.received(StandardCharsets.US_ASCII.encode("x"));
        assertThat(connection.isClosing()).isFalse();
        connection.advance(Duration.ofSeconds(1));

        assertThat(connection.isClosing()).isTrue();
        http.closed();
    }
}
