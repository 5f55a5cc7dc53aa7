package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.Ids;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.push.PushReceiver;
import dev.agora.core.push.Subscription;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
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

    @Test
    void postsNothingBeforeTheClientHasToldTheCode() throws IOException {
        JsonNode made = node.call(
                "PushSubscription/set",
                "{\"create\":{\"p\":{\"deviceClientId\":\"phone\",\"url\":\"" + receiver.url()
                        + "\",\"types\":[\"Mailbox\"]}}}");
        String id = made.path("created").path("p").path("id").asText();
        JsonNode greeting = receiver.await(0).json();
        assertThat(greeting.path("@type").asText()).isEqualTo("PushVerification");
        assertThat(greeting.path("pushSubscriptionId").asText()).isEqualTo(id);

        node.call("Mailbox/set", "{\"create\":{\"m\":{\"name\":\"too early\"}}}");
        String code = greeting.path("verificationCode").asText();
        JsonNode told = node.call(
                "PushSubscription/set",
                "{\"update\":{\"" + id + "\":{\"verificationCode\":\"" + code + "\"},\"p9\":{\"types\":null}}}");
        assertThat(told.path("updated").has(id)).isTrue();
        assertThat(told.path("notUpdated").path("p9").path("type").asText()).isEqualTo("notFound");
        JsonNode state = node.call("Mailbox/set", "{\"create\":{\"m\":{\"name\":\"in time\"}}}");

        JsonNode change = receiver.await(1).json();
        assertThat(change.path("@type").asText()).isEqualTo("StateChange");
        assertThat(change.path("changed").path("a1").path("Mailbox").asText())
                .isEqualTo(state.path("newState").asText());
    }

    /** RFC 8620 §5.3. */
    @Test
    void takesTheWholeObjectAsAPatch() throws IOException {
        node.call("PushSubscription/set", "{'create':{'p':{'deviceClientId':'phone','url':'" + receiver.url() + "'}}}");
        ObjectNode whole = (ObjectNode) node.call("PushSubscription/get", "{}").at("/list/0");
        whole.putArray("types").add("Email");

        node.call("PushSubscription/set", "{'update':{" + whole.path("id") + ":" + whole + "}}");

        assertThat(node.call("PushSubscription/get", "{}").at("/list/0")).isEqualTo(whole);
    }

    /** A subscription moves the account, although no client is told of it. */
    @Test
    void wakesWhoeverWaitsForThePositionOfASubscription() throws IOException {
        AtomicBoolean isWoken = new AtomicBoolean();
        Position next = new Position(node.node.mail.position(node.account).value() + 1);
        node.node.store.whenApplied(node.account, next, () -> isWoken.set(true));

        node.call("PushSubscription/set", "{'create':{'p':{'deviceClientId':'phone','url':'" + receiver.url() + "'}}}");

        assertThat(isWoken).isTrue();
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

        assertThat(node.call("PushSubscription/get", "{\"ids\":null}").get("list"))
                .isEmpty();
        String id = "'" + Ids.PUSH.of(node.node.mail.position(node.account).value()) + "'";
        assertThat(node.call("PushSubscription/set", "{'update':{" + id + ":{'types':['Email']}}}")
                        .findValuesAsText("type"))
                .containsExactly("notFound");
        assertThat(node.call("PushSubscription/set", "{'destroy':[" + id + "]}").findValuesAsText("type"))
                .containsExactly("notFound");
    }

    @Test
    void keepsAddressAndKeysToItselfAndRefusesWhatCannotBePostedTo() throws IOException {
        JsonNode made = node.call(
                "PushSubscription/set",
                "{\"create\":{\"a\":{\"deviceClientId\":\"x\",\"url\":\"http://example.org/\"},"
                        + "\"b\":{\"url\":\"https://example.org/\"},"
                        + "\"c\":{\"deviceClientId\":\"x\",\"url\":\"https://example.org/\",\"keys\":{\"p256dh\":\"AA\",\"auth\":\"AA\"}},"
                        + "\"d\":{\"deviceClientId\":\"x\",\"url\":\"" + receiver.url()
                        + "\",\"expires\":\"2999-01-01T00:00:00Z\"}}}");
        assertThat(made.path("notCreated").properties()).hasSize(3);
        assertThat(made.path("created").path("d").path("expires").asText()).doesNotStartWith("2999");

        JsonNode all = node.call("PushSubscription/get", "{\"ids\":null}");
        assertThat(all.path("list")).hasSize(1);
        assertThat(all.path("list").path(0).has("url")).isFalse();
        assertThat(all.has("state") || all.has("accountId")).isFalse();
        assertThat(node.call("PushSubscription/get", "{\"properties\":[\"url\"]}")
                        .path("type")
                        .asText())
                .isEqualTo("forbidden");
        String id = all.path("list").path(0).path("id").asText();
        assertThat(node.call("PushSubscription/set", "{\"destroy\":[\"" + id + "\"]}")
                        .path("destroyed"))
                .hasSize(1);
    }

    /** RFC 8291 §7: nothing can be encrypted for such a key, so the verification would never come. */
    @Test
    void refusesAKeyThatIsNoPointOfTheCurve() throws IOException {
        String keys = "{'p256dh':'B" + "A".repeat(86) + "','auth':'" + "A".repeat(22) + "'}";

        JsonNode made = node.call(
                "PushSubscription/set",
                "{'create':{'p':{'deviceClientId':'phone','url':'" + receiver.url() + "','keys':" + keys + "}}}");

        assertThat(made.at("/notCreated/p/properties/0").asText()).isEqualTo("keys");
    }

    @Test
    void givesThePlacesOfARevokedPasswordToTheNewOne() throws IOException {
        Subscription other = new Subscription(
                "thief",
                receiver.url(),
                Optional.empty(),
                "code",
                false,
                Instant.now().plusSeconds(3600),
                Set.of(),
                "stolen");
        var _ = node.node.objects.setObjects(
                node.account,
                ObjectKind.PUSH_SUBSCRIPTION,
                Collections.nCopies(100, new ObjectChange(0, Optional.of(other.encode()))),
                Optional.empty());

        JsonNode made = node.call(
                "PushSubscription/set",
                "{'create':{'p':{'deviceClientId':'phone','verificationCode':null,'url':'" + receiver.url() + "'}}}");

        assertThat(made.path("created").has("p")).as(made.toString()).isTrue();
    }

    @Test
    void takesNoMoreWhileTooManyVerificationsWait() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String create = "{'create':{'p':{'deviceClientId':'phone','url':'https://localhost:" + silent.getLocalPort()
                    + "/'}}}";
            JsonNode made = node.call("PushSubscription/set", create);
            for (int count = 0; count < 400 && made.path("created").has("p"); count++) {
                if (count >= 50) { // The first ones stay, and keep all places of the account.
                    node.call("PushSubscription/set", "{'destroy':[" + made.at("/created/p/id") + "]}");
                }
                made = node.call("PushSubscription/set", create);
            }

            assertThat(made.at("/notCreated/p/type").asText()).isEqualTo("rateLimit");
        }
    }

    /** Each may name another host, whose addresses the JDK keeps. */
    @Test
    void takesNoMoreWhenManyWereMadeAndDestroyedWithinAnHour() throws IOException {
        String create = "{'create':{'p':{'deviceClientId':'phone','url':'" + receiver.url() + "'}}}";
        JsonNode made = node.call("PushSubscription/set", create);
        for (int count = 0; count < 250 && made.path("created").has("p"); count++) {
            node.call("PushSubscription/set", "{'destroy':[" + made.at("/created/p/id") + "]}");
            made = node.call("PushSubscription/set", create);
        }

        assertThat(made.at("/notCreated/p/type").asText()).isEqualTo("rateLimit");
    }
}
