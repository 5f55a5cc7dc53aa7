package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that write, sent to a node that does not lead. */
final class RoutingTest {
    private static final NodeId LEADER = new NodeId(Integer.MAX_VALUE);
    private static final Duration CUT_OFF_FOR = Duration.ofHours(1);
    private static final String READ = "{\"using\":[\"urn:ietf:params:jmap:mail\"],\"methodCalls\":"
            + "[[\"Mailbox/get\",{\"accountId\":\"a1\"},\"0\"]]}";

    @TempDir
    private Path folder = Path.of("");

    private final InProcessNodes rpc = new InProcessNodes();
    private JmapNode leader;
    private JmapNode follower;

    @BeforeEach
    void start() {
        leader = node(LEADER, "127.0.0.1");
        follower = node(new NodeId(2), "127.0.0.1");
    }

    private JmapNode node(NodeId self, String host) {
        return new JmapNode(
                folder.resolve(self.toString()),
                Optional.empty(),
                new JmapService.Cluster(self, rpc.of(self), () -> Optional.of(LEADER), () -> CUT_OFF_FOR, host, true),
                true);
    }

    @AfterEach
    void stop() {
        follower.close();
        leader.close();
    }

    private static String create(String mailbox) {
        return "{\"using\":[\"urn:ietf:params:jmap:mail\"],\"methodCalls\":[[\"Mailbox/set\","
                + "{\"accountId\":\"a1\",\"create\":{\"x\":{\"name\":\"" + mailbox + "\"}}},\"0\"]]}";
    }

    /** Where the follower sends a client. */
    private String place(String request) throws IOException {
        HttpResponse<byte[]> answer = follower.post(request);
        assertThat(answer.statusCode())
                .as(new String(answer.body(), StandardCharsets.UTF_8))
                .isEqualTo(302);
        assertThat(answer.headers().firstValue("Cache-Control")).contains("no-store");
        String place = answer.headers().firstValue("Location").orElseThrow();
        assertThat(place).startsWith("https://127.0.0.1:" + leader.port() + "/jmap/continue/" + LEADER + "-");
        return place.replace("https:", "http:"); // Tests speak in clear.
    }

    /** What a client gets that has dropped its credentials on the way. */
    private static HttpResponse<String> fetch(HttpRequest.Builder request) throws IOException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
    }

    private static HttpRequest.Builder to(String place) {
        return HttpRequest.newBuilder(URI.create(place));
    }

    private static long mailboxes(JmapNode node) {
        return node.node
                .objects
                .read(node.account, view -> (long) view.mailboxes().size())
                .orElseThrow();
    }

    @Test
    void theClientFetchesTheAnswerFromTheLeaderWhichRunsTheRequestOnce() throws IOException {
        long before = mailboxes(leader);
        String place = place(create("One"));
        HttpResponse<String> look = fetch(to(place).method("HEAD", HttpRequest.BodyPublishers.noBody()));
        HttpResponse<String> odd = fetch(to(place).DELETE());
        long afterLook = mailboxes(leader);
        HttpResponse<String> answer = fetch(to(place));
        HttpResponse<String> again = fetch(to(place).POST(HttpRequest.BodyPublishers.ofString(create("One"))));
        HttpResponse<String> other = fetch(to(place).POST(HttpRequest.BodyPublishers.ofString(create("Two"))));

        assertThat(look.statusCode()).isEqualTo(200);
        assertThat(odd.statusCode()).isEqualTo(405);
        assertThat(afterLook).isEqualTo(before);
        assertThat(answer.body()).contains("\"created\":{\"x\":").contains("\"sessionState\"");
        assertThat(again.body()).isEqualTo(answer.body());
        assertThat(other.statusCode()).isEqualTo(409);
        assertThat(mailboxes(leader)).isEqualTo(before + 1);
        assertThat(mailboxes(follower)).isEqualTo(before);
    }

    @Test
    void anyNodeFetchesWhatAnotherOneHolds() throws IOException {
        String place = place(create("One")).replace(":" + leader.port(), ":" + follower.port());

        assertThat(fetch(to(place)).body()).contains("\"created\":{\"x\":");
        assertThat(fetch(to(place + "0")).statusCode()).isEqualTo(404);
        assertThat(fetch(to(place.replaceAll("continue/.*", "continue/x"))).statusCode())
                .isEqualTo(404);
        assertThat(fetch(to(place.replace("continue/" + LEADER, "continue/9"))).statusCode())
                .isEqualTo(504);
    }

    @Test
    void keepsNoBodyOfWhoeverHasNotLoggedIn() throws IOException {
        String place = "http://127.0.0.1:" + leader.port() + "/jmap/continue/" + LEADER + "-" + "0".repeat(32);

        HttpResponse<String> answer =
                fetch(to(place).POST(HttpRequest.BodyPublishers.ofByteArray(new byte[12_000_000])));

        assertThat(answer.statusCode()).as("not that the request is too large").isEqualTo(404);
    }

    @Test
    void readsAndWhoCannotFollowAreAnsweredWhereTheyAsk() throws IOException {
        HttpResponse<byte[]> read = follower.post(READ);
        HttpResponse<String> browser = create("One", "Origin", "https://mail.example.org");
        // Perl's LWP takes a redirected POST for the answer.
        HttpResponse<String> perl = create("Two", "User-Agent", "libwww-perl/6.68");

        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(browser.body()).contains("\"created\":{\"x\":");
        assertThat(create("Three", "User-Agent", "Dart/3.5 (dart:io)").statusCode())
                .isEqualTo(200);
        assertThat(create("Four", "User-Agent", "hm3").statusCode()).as("Cypht").isEqualTo(200);
        assertThat(perl.body()).contains("\"created\":{\"x\":");
    }

    /** As by {@code kubectl port-forward}, which reaches no other node. */
    @Test
    void answersAClientThatComesThroughATunnelWhereItAsks() throws IOException {
        try (JmapNode pod = node(new NodeId(3), "10.0.0.3")) {
            assertThat(pod.post(create("One")).body()).asString().contains("\"created\":{\"x\":");
        }
    }

    @Test
    void letsTheLeaderAnswerWhileItIsBehind() throws IOException {
        assertThat(leader.post(create("One")).statusCode()).isEqualTo(200);
        follower.node.log.unapplied = 1;

        HttpResponse<byte[]> read = follower.post(READ);

        assertThat(read.body()).asString().contains("\"One\"").doesNotContain("mayBeOldSince");
    }

    @Test
    void saysSinceWhenItsAnswerMayBeOld() throws IOException {
        follower.node.log.hasMajority = false;
        follower.node.log.isolation = Optional.of("no leader");
        Instant before = WallClock.system().instant();

        JsonNode read = new ObjectMapper().readTree(follower.post(READ).body());

        assertThat(read.path("methodResponses").toString()).contains("Inbox");
        assertThat(Instant.parse(read.path("mayBeOldSince").asText()))
                .isCloseTo(before.minus(CUT_OFF_FOR), within(1, ChronoUnit.MINUTES));
    }

    /** Found by {@link JmapMutantsIT}. */
    @Test
    void relaysAnAnswerThatIsDeeperThanARequestMayBe() throws IOException {
        leader.append("Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n".repeat(40));
        String get =
                "],[\"Email/get\",{\"accountId\":\"a1\",\"ids\":[\"e1\"],\"properties\":[\"bodyStructure\"]},\"1\"]]}";
        String place = place(create("One").replace("]]}", get)).replace(":" + leader.port(), ":" + follower.port());

        assertThat(fetch(to(place)).body()).contains("\"created\":{\"x\":", "subParts");
    }

    @Test
    void answersAWriteItselfUntilTheLeaderListens() throws IOException {
        leader.service.listens(0);
        long before = mailboxes(follower);

        HttpResponse<byte[]> answer = follower.post(create("One"));

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(mailboxes(follower)).isEqualTo(before + 1);
    }

    @Test
    void finishesARequestWhoseCallWasGivenUp() throws IOException {
        String place = place(create("One"));
        String token = place.substring(place.indexOf(LEADER + "-") + (LEADER + "-").length());

        Thread.currentThread().interrupt();
        try {
            var _ = rpc.handle(LEADER, "jmap-fetch", Json.write(Json.object().put("token", token)));
        } finally {
            var _ = Thread.interrupted();
        }

        assertThat(fetch(to(place)).body()).contains("\"created\":{\"x\":");
    }

    @Test
    void invitesARepeatOfAWriteThatNeverLeftThisNode() throws IOException {
        follower.node.log.unapplied = 1;
        rpc.cut.add(LEADER);

        assertThat(follower.post(create("One")).statusCode()).isEqualTo(503);
    }

    @Test
    void invitesNoRepeatOfAWriteThatTheLeaderDidNotAnswer() throws IOException {
        follower.node.log.unapplied = 1;
        for (String method : List.of("jmap-hold", "jmap-answer")) {
            rpc.of(LEADER).serve(method, (_, _) -> {
                throw new RpcException(RpcException.Kind.UNKNOWN, "the connection broke", null);
            });
        }

        HttpResponse<byte[]> write = follower.post(create("One"));

        assertThat(write.statusCode()).isEqualTo(504);
        assertThat(write.headers().firstValue("Retry-After")).isEmpty();
        assertThat(follower.post(READ).statusCode()).isEqualTo(503);
    }

    @Test
    void passesOnNoLargeAnswerOfAnotherNode() throws IOException {
        assertThat(relayedEcho(200_000)).isEqualTo(200);
        assertThat(relayedEcho(5_000_000)).isEqualTo(504);
    }

    @Test
    void passesOnOnlySmallAnswersWhileSlowClientsFillTheRoom() throws IOException {
        Allowance others = Routing.roomOfFetches();
        var _ = others.take(Runtime.getRuntime().maxMemory() / Room.USERS_PART / 2);
        try {
            assertThat(relayedEcho(200_000)).isEqualTo(504);
            assertThat(relayedEcho(1)).isEqualTo(200);
        } finally {
            others.giveBack();
        }
    }

    /** Both nodes of this test have the same room, and it holds the request only once. */
    @Test
    void theLeaderCountsARequestThatItAnswersForAnotherNode() throws IOException {
        follower.node.log.unapplied = 1;
        String large = READ.replace("]]}", "],[\"Nobody/knows\",{\"x\":\"" + "x".repeat(2_000_000) + "\"},\"1\"]]}");
        Allowance others = Room.USERS.of(leader.account);
        var _ = others.take(Runtime.getRuntime().maxMemory() / Room.USERS_PART / 2 - 6_000_000);
        try {
            assertThat(follower.post(large).body()).asString().contains("too much under way");
            await().until(() -> leader.post(large).statusCode() == 200);
        } finally {
            others.giveBack();
        }
    }

    private int relayedEcho(int letters) throws IOException {
        String request = create("One")
                .replace("mail\"]", "mail\",\"urn:ietf:params:jmap:core\"]")
                .replace("]]}", "],[\"Core/echo\",{\"x\":\"" + "x".repeat(letters) + "\"},\"1\"]]}");
        return fetch(to(place(request).replace(":" + leader.port(), ":" + follower.port())))
                .statusCode();
    }

    private HttpResponse<String> create(String mailbox, String header, String value) throws IOException {
        return follower.send(
                follower.request("/jmap/api")
                        .header("Content-Type", "application/json")
                        .header(header, value)
                        .POST(HttpRequest.BodyPublishers.ofString(create(mailbox))),
                BodyHandlers.ofString());
    }
}
