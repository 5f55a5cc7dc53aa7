package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.remote.StoreUnreachableException;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that clients repeat because they did not see the answer (draft-ietf-httpapi-idempotency-key-header). */
final class KeyedRequestsTest extends OnJmapNode {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

    private static String create(String mailbox) {
        return "{\"using\":[\"urn:ietf:params:jmap:mail\"],\"methodCalls\":[[\"Mailbox/set\","
                + "{\"accountId\":\"a1\",\"create\":{\"x\":{\"name\":\"" + mailbox + "\"}}},\"0\"]]}";
    }

    private HttpResponse<String> post(String key, String request) throws IOException {
        return node.send(
                node.request("/jmap/api")
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", key)
                        .POST(HttpRequest.BodyPublishers.ofString(request)),
                BodyHandlers.ofString());
    }

    @Test
    void aRepeatGetsTheFirstAnswerAndAnotherRequestNone() throws IOException {
        HttpResponse<String> first = post("one", create("One"));
        HttpResponse<String> again = post("one", create("One"));
        HttpResponse<String> other = post("one", create("Two"));
        HttpResponse<String> second = post("two", create("One"));

        assertThat(first.body()).contains("\"created\":{\"x\":");
        assertThat(again.body()).isEqualTo(first.body());
        assertThat(other.statusCode()).isEqualTo(422);
        assertThat(second.body()).contains("\"notCreated\":{\"x\":");
    }

    private Answer answer(String key, Function<Errand, Answer> carryOut) throws IOException, RequestError {
        return answer(node.node, key, carryOut);
    }

    private Answer answer(SingleNodeMail on, String key, Function<Errand, Answer> carryOut)
            throws IOException, RequestError {
        KeyedRequests requests =
                new KeyedRequests(on.objects, new Sources(now::get, Ticker.system(), RandomSource.secure()));
        User anna = new User(node.account, "anna@example.org", "first");
        JsonNode request = Json.read(create("One").getBytes(StandardCharsets.UTF_8));
        return requests.answer(Errand.of(anna, Optional.of(key), request), carryOut);
    }

    private static Answer done(String text) {
        return new Answer(200, Json.object().put("text", text));
    }

    private int remembered() {
        return node.node
                .objects
                .read(
                        node.account,
                        view -> view.objects(ObjectKind.KEYED_REQUEST).size())
                .orElseThrow();
    }

    @Test
    void namesTheLimitOfKeysUntilOldOnesExpire() throws IOException, RequestError {
        byte[] claim = Json.write(Json.object().put("until", now.get().getEpochSecond()));
        for (int made = 0; made < ObjectChange.MOST_OF_KIND; made += 1_000) {
            node.node.write(new Command.SetObjects(
                    node.account,
                    ObjectKind.KEYED_REQUEST,
                    Collections.nCopies(1_000, new ObjectChange(0, Optional.of(claim)))));
        }
        assertThat(answer("one", _ -> done("early")).status()).isEqualTo(429);

        now.set(now.get().plusSeconds(1));

        assertThat(answer("two", _ -> done("later")).status()).isEqualTo(200);
    }

    @Test
    void aRequestWhoseNodeDiedIsNotTriedAgain() throws IOException, RequestError {
        assertThatThrownBy(() -> answer("one", _ -> {
                    throw new IllegalStateException("the node dies");
                }))
                .hasMessage("the node dies");

        assertThat(answer("one", _ -> done("late")).status()).isEqualTo(409);
    }

    @Test
    void carriesOutARepeatWhenTheFirstClaimCommittedTooLate(@TempDir Path other) throws IOException, RequestError {
        try (SingleNodeMail hasty = new SingleNodeMail(other, Duration.ofMillis(20))) {
            Awaitility.await().until(() -> {
                var _ = hasty.writer.write(new Command.CreateAccount("anna@example.org", "hash"));
                return hasty.store.read(MailReads::hasAccounts);
            });
            AtomicInteger runs = new AtomicInteger();
            Function<Errand, Answer> run = _ -> done("run " + runs.incrementAndGet());
            hasty.log.isStalled = true;
            assertThat(answer(hasty, "one", run).status()).isEqualTo(503);

            hasty.log.isStalled = false;

            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(answer(hasty, "one", run)).isEqualTo(done("run 1")));
            var _ = answer(hasty, "one", run);
            assertThat(runs).hasValue(1);
        }
    }

    /** The read behind the claim fails, and so does the first one of its withdrawal. */
    @Test
    void carriesOutARepeatWhenTheFirstClaimCouldNotBeRead() {
        AtomicInteger failures = new AtomicInteger();
        node.node.log.before(Command.SetObjects.class, () -> failures.set(2));
        node.node.counted.afterRead = _ -> {
            if (failures.getAndDecrement() > 0) {
                throw new StoreUnreachableException("no replica answers");
            }
        };

        assertThatThrownBy(() -> answer("one", _ -> done("first"))).isInstanceOf(StoreUnreachableException.class);

        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .ignoreException(StoreUnreachableException.class)
                .untilAsserted(
                        () -> assertThat(answer("one", _ -> done("repeat"))).isEqualTo(done("repeat")));
    }

    @Test
    void keepsLongAnswersAndNoneForLong() throws IOException, RequestError {
        String text = "x".repeat(300_000);
        answer("one", _ -> done(text));
        answer("two", _ -> done("short"));

        assertThat(answer("one", _ -> done("again"))).isEqualTo(done(text));
        assertThat(remembered()).isEqualTo(2);
        now.updateAndGet(time -> time.plus(Duration.ofHours(1)));
        answer("three", _ -> done("later"));
        assertThat(remembered()).isEqualTo(1);
    }

    @Test
    void readsNoLongAnswerWithoutRoomForIt() throws IOException, RequestError {
        answer("one", _ -> done("x".repeat(300_000)));
        Allowance others = Room.USERS.of(node.account);
        var _ = others.take(Runtime.getRuntime().maxMemory());

        try {
            assertThat(answer("one", _ -> done("again")).status()).isEqualTo(503);
        } finally {
            others.giveBack();
        }
    }

    @Test
    void finishesAWriteWhileTheNodeStopsAndBeginsNoOther() throws IOException {
        Thread stop = Thread.ofPlatform().unstarted(node.service::drain);
        AtomicReference<Thread.State> meanwhile = new AtomicReference<>(Thread.State.NEW);
        node.node.log.before(Command.SetObjects.class, () -> {
            stop.start();
            meanwhile.set(Awaitility.await()
                    .until(stop::getState, Set.of(Thread.State.TIMED_WAITING, Thread.State.TERMINATED)::contains));
        });

        assertThat(post("one", create("One")).body()).contains("\"created\":{\"x\":");

        assertThat(meanwhile).hasValue(Thread.State.TIMED_WAITING);
        assertThat(post("two", create("Two")).statusCode()).isEqualTo(503);
        assertThat(remembered()).isEqualTo(1);
    }
}
