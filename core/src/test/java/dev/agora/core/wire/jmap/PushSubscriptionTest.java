package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.push.PushReceiver;
import dev.agora.core.push.Subscription;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a push subscription, with a push service over HTTPS (RFC 8620 §7.2). */
final class PushSubscriptionTest {
    @TempDir
    private Path folder = Path.of("");

    private PushReceiver receiver;
    private JmapNode node;

    @BeforeEach
    void start() {
        receiver = new PushReceiver(folder);
        node = new JmapNode(folder, Optional.of(receiver.authority()));
    }

    @AfterEach
    void stop() {
        node.close();
        receiver.close();
    }

    private JsonNode call(String method, String arguments) throws IOException {
        String calls = "[[\"" + method + "\"," + arguments + ",\"0\"]]";
        return node.call(Json.read(calls.getBytes(StandardCharsets.UTF_8)))
                .path(0)
                .path(1);
    }

    @Test
    void postsNothingBeforeTheClientHasToldTheCode() throws IOException {
        JsonNode made = call(
                "PushSubscription/set",
                "{\"create\":{\"p\":{\"deviceClientId\":\"phone\",\"url\":\"" + receiver.url()
                        + "\",\"types\":[\"Mailbox\"]}}}");
        String id = made.path("created").path("p").path("id").asText();
        JsonNode greeting = receiver.await(0).json();
        assertThat(greeting.path("@type").asText()).isEqualTo("PushVerification");
        assertThat(greeting.path("pushSubscriptionId").asText()).isEqualTo(id);

        call("Mailbox/set", "{\"create\":{\"m\":{\"name\":\"too early\"}}}");
        String code = greeting.path("verificationCode").asText();
        JsonNode told = call(
                "PushSubscription/set",
                "{\"update\":{\"" + id + "\":{\"verificationCode\":\"" + code + "\"},\"p9\":{\"types\":null}}}");
        assertThat(told.path("updated").has(id)).isTrue();
        assertThat(told.path("notUpdated").path("p9").path("type").asText()).isEqualTo("notFound");
        JsonNode state = call("Mailbox/set", "{\"create\":{\"m\":{\"name\":\"in time\"}}}");

        JsonNode change = receiver.await(1).json();
        assertThat(change.path("@type").asText()).isEqualTo("StateChange");
        assertThat(change.path("changed").path("a1").path("Mailbox").asText())
                .isEqualTo(state.path("newState").asText());
    }

    @Test
    void hidesWhatWasMadeWithAnotherPassword() throws IOException {
        Subscription other = new Subscription(
                "tablet", receiver.url(), Optional.empty(), "code", true, Instant.now(), Set.of(), "second");
        var _ = node.node.objects.setObjects(
                node.account,
                ObjectKind.PUSH_SUBSCRIPTION,
                List.of(new ObjectChange(0, Optional.of(other.encode()))),
                Optional.empty());

        assertThat(call("PushSubscription/get", "{\"ids\":null}").get("list")).isEmpty();
    }

    @Test
    void keepsAddressAndKeysToItselfAndRefusesWhatCannotBePostedTo() throws IOException {
        JsonNode made = call(
                "PushSubscription/set",
                "{\"create\":{\"a\":{\"deviceClientId\":\"x\",\"url\":\"http://example.org/\"},"
                        + "\"b\":{\"url\":\"https://example.org/\"},"
                        + "\"c\":{\"deviceClientId\":\"x\",\"url\":\"https://example.org/\",\"keys\":{\"p256dh\":\"AA\",\"auth\":\"AA\"}},"
                        + "\"d\":{\"deviceClientId\":\"x\",\"url\":\"" + receiver.url()
                        + "\",\"expires\":\"2999-01-01T00:00:00Z\"}}}");
        assertThat(made.path("notCreated").properties()).hasSize(3);
        assertThat(made.path("created").path("d").path("expires").asText()).doesNotStartWith("2999");

        JsonNode all = call("PushSubscription/get", "{\"ids\":null}");
        assertThat(all.path("list")).hasSize(1);
        assertThat(all.path("list").path(0).has("url")).isFalse();
        assertThat(all.has("state") || all.has("accountId")).isFalse();
        assertThat(call("PushSubscription/get", "{\"properties\":[\"url\"]}")
                        .path("type")
                        .asText())
                .isEqualTo("forbidden");
        String id = all.path("list").path(0).path("id").asText();
        assertThat(call("PushSubscription/set", "{\"destroy\":[\"" + id + "\"]}")
                        .path("destroyed"))
                .hasSize(1);
    }
}
