package dev.agora.core.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.crypto.TestKeys;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.AddressRanges;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Posts that reach no push service, or a hostile one. */
final class PushClientTest {
    private static final String ANNA = "anna@example.org";

    /** RFC 8292 §2, RFC 6454 §6.1. */
    @ParameterizedTest
    @CsvSource({
        "https://push.example:443/a, https://push.example",
        "https://Push.Example/a, https://push.example",
        "https://push.example:8443/a, https://push.example:8443",
        "https://[2001:db8::443]/a, https://[2001:db8::443]"
    })
    void signsForTheOriginOfTheService(String url, String origin) throws IOException {
        try (PushClient client = client()) {
            String token = client.request(ANNA, subscription(url), "{}")
                    .getFirstHeader("Authorization")
                    .getValue();

            assertThat(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]))
                    .asString(StandardCharsets.UTF_8)
                    .contains("\"aud\":\"" + origin + "\"");
        }
    }

    /** Any other exception is logged as an error. */
    @Test
    void reportsNoFaultForAPostAfterTheStop() throws IOException {
        PushClient client = client();
        client.close();

        assertThatThrownBy(() -> client.post(ANNA, subscription("https://push.example/a"), "{}"))
                .isInstanceOf(UnavailableException.class);
    }

    @Test
    void refusesToSwitchProtocols(@TempDir Path folder) throws IOException {
        try (PushReceiver receiver = new PushReceiver(folder);
                PushClient client =
                        client(AddressRanges.parse(List.of("127.0.0.0/8", "::1")), Optional.of(receiver.authority()))) {
            receiver.answerBy(exchange -> {
                exchange.getResponseHeaders().set("Upgrade", "TLS/1.2");
                exchange.sendResponseHeaders(101, -1);
            });

            assertThatThrownBy(() -> client.post(ANNA, subscription(receiver.url()), "{}"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("switches protocols");
        }
    }

    @Test
    void readsEightInterimAnswersBeforeEachFinalOne() throws Exception {
        String eight = "HTTP/1.1 100 Continue\r\n\r\n".repeat(8);
        var answers = new ByteArrayInputStream(
                (eight + "HTTP/1.1 201 Created\r\n\r\n" + eight + eight).getBytes(StandardCharsets.US_ASCII));
        var buffer = new SessionInputBufferImpl(1024);
        AnswerParser parser = new AnswerParser();

        for (int head = 0; head < 8 + 1 + 8; head++) {
            assertThat(parser.parse(buffer, answers)).isNotNull();
        }

        assertThatThrownBy(() -> parser.parse(buffer, answers)).hasMessageContaining("more than 8 interim answers");
    }

    private static PushClient client() throws IOException {
        return client(AddressRanges.none(), Optional.empty());
    }

    private static PushClient client(AddressRanges allowed, Optional<Path> trust) throws IOException {
        return new PushClient(
                new PushClient.Reach(allowed, Set::of, trust),
                new WebPushKey(() -> TestKeys.named("a key of the push tests")),
                Sources.system());
    }

    private static Subscription subscription(String url) {
        return new Subscription("device", url, Optional.empty(), "code", true, Instant.EPOCH, Set.of(), "first");
    }
}
