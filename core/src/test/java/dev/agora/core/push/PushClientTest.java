package dev.agora.core.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.crypto.TestKeys;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.AddressRanges;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Posts that reach no push service. */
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

    private static PushClient client() throws IOException {
        return new PushClient(
                new PushClient.Reach(AddressRanges.none(), Set::of, Optional.empty()),
                new WebPushKey(() -> TestKeys.named("a key of the push tests")),
                Sources.system());
    }

    private static Subscription subscription(String url) {
        return new Subscription("device", url, Optional.empty(), "code", true, Instant.EPOCH, Set.of(), "first");
    }
}
