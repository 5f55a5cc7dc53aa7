package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.security.ReplicatedAccounts.Sharing;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Anna uses an account that Bert shares with her: a1 is hers, a2 his. */
final class SharedAccountTest extends OnJmapNode {
    private static final String ANNA = "anna@example.org";
    private static final String BERT = "bert@example.org";

    @BeforeEach
    void start() {
        node.node.write(new Command.CreateAccount(BERT, "hash"));
    }

    private JsonNode call(String calls) throws IOException {
        return node.call(Json.read(calls.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private void share(Sharing sharing) {
        assertThat(node.node.accounts.share(BERT, ANNA, sharing).toString()).startsWith("Done");
    }

    private JsonNode session() throws IOException {
        return Json.read(node.send(node.request("/jmap/session"), BodyHandlers.ofByteArray())
                .body());
    }

    /** A message in Bert's inbox, which is shared for it; returns its id. */
    private String write() throws IOException {
        share(Sharing.WRITE);
        JsonNode answer = call("[['Email/set', {'accountId': 'a2', 'create': {'m': {'mailboxIds': {'m1': true},"
                + " 'keywords': {'$flagged': true}, 'subject': 'For both'}}}, '0']]");
        return answer.path(0).path(1).path("created").path("m").path("id").asText();
    }

    @Test
    void isListedAndUsedOnlyWhileItIsShared() throws IOException {
        assertThat(session().path("accounts").has("a2")).isFalse();
        share(Sharing.READ);
        JsonNode shared = session().path("accounts").path("a2");
        JsonNode answers = call("[['Mailbox/get', {'accountId': 'a2', 'ids': null}, '0'],"
                + "['Mailbox/set', {'accountId': 'a2', 'create': {'x': {'name': 'X'}}}, '1'],"
                + "['Identity/get', {'accountId': 'a2', 'ids': null}, '2']]");
        int upload = node.send(
                        node.request("/jmap/upload/a2/").POST(BodyPublishers.ofString("x")), BodyHandlers.discarding())
                .statusCode();
        share(Sharing.NONE);

        assertThat(shared.path("name").asText()).isEqualTo(BERT);
        assertThat(shared.path("isPersonal").asBoolean(true)).isFalse();
        assertThat(shared.path("isReadOnly").asBoolean()).isTrue();
        assertThat(shared.path("accountCapabilities").has("urn:ietf:params:jmap:submission"))
                .isFalse();
        assertThat(answers.path(0).path(1).path("list")).isNotEmpty();
        assertThat(answers.path(1).path(1).path("type").asText()).isEqualTo("accountReadOnly");
        assertThat(answers.path(2).path(1).path("type").asText()).isEqualTo("accountNotSupportedByMethod");
        assertThat(upload).isEqualTo(403);
        assertThat(call("[['Mailbox/get', {'accountId': 'a2', 'ids': null}, '0']]")
                        .path(0)
                        .path(1)
                        .path("type")
                        .asText())
                .isEqualTo("accountNotFound");
    }

    @Test
    void mailIsCopiedFromItWithItsKeywordsAndMovedWhenTheOriginalGoes() throws IOException {
        String id = write();

        JsonNode answers = call("[['Email/copy', {'fromAccountId': 'a2', 'accountId': 'a1', 'create': {"
                + "'c': {'id': '" + id
                + "', 'mailboxIds': {'m1': true}}, 'n': {'id': 'e999', 'mailboxIds': {'m1': true}}},"
                + "'onSuccessDestroyOriginal': true}, '0'],"
                + "['Email/get', {'accountId': 'a1', 'ids': ['#c'], 'properties': ['subject', 'keywords']}, '1'],"
                + "['Email/get', {'accountId': 'a2', 'ids': ['" + id + "']}, '2']]");

        assertThat(answers.path(0).path(1).path("fromAccountId").asText()).isEqualTo("a2");
        assertThat(answers.path(0)
                        .path(1)
                        .path("notCreated")
                        .path("n")
                        .path("type")
                        .asText())
                .isEqualTo("notFound");
        assertThat(answers.path(1).path(0).asText()).isEqualTo("Email/set");
        assertThat(answers.path(1).path(1).path("destroyed")).hasSize(1);
        assertThat(answers.path(2).path(1).path("list").path(0).toString())
                .contains("For both")
                .contains("$flagged");
        assertThat(answers.path(3).path(1).path("notFound")).hasSize(1);
    }

    @Test
    void aCopyStaysWhenItsOriginalMayNotGo() throws IOException {
        String id = write();
        share(Sharing.READ);

        JsonNode answers = call("[['Email/copy', {'fromAccountId': 'a2', 'accountId': 'a1', 'create': {"
                + "'c': {'id': '" + id + "', 'mailboxIds': {'m1': true}}}, 'onSuccessDestroyOriginal': true}, '0']]");

        assertThat(answers.path(0).path(1).path("created").has("c")).isTrue();
        assertThat(answers.path(1).path(1).path("type").asText()).isEqualTo("accountReadOnly");
    }

    @Test
    void pushesNothingOfItOnceItIsNotShared() throws IOException {
        share(Sharing.READ);
        var stream = node.send(
                node.request("/jmap/eventsource/?types=Mailbox&closeafter=state&ping=0"), BodyHandlers.ofLines());
        share(Sharing.NONE);

        node.node.write(new Command.CreateMailbox(new AccountId(2), "Secret"));
        node.node.write(new Command.CreateMailbox(node.account, "Own"));

        assertThat(stream.body().collect(Collectors.joining()))
                .contains("\"a1\"")
                .doesNotContain("a2");
    }

    @Test
    void changesTheSessionsStateWithEachRight() throws IOException {
        List<String> states = new ArrayList<>();
        for (Sharing sharing : Sharing.values()) {
            if (sharing != Sharing.NONE) {
                share(sharing);
            }
            states.add(session().path("state").asText());
            assertThat(new String(node.post("{\"using\":[],\"methodCalls\":[]}").body(), StandardCharsets.UTF_8))
                    .contains("\"sessionState\":\"" + states.getLast());
        }

        assertThat(states).doesNotHaveDuplicates();
    }

    @Test
    void pushesNothingToAGuestThatOnlyTheOwnerReads() throws IOException {
        share(Sharing.READ);
        var stream = node.send(node.request("/jmap/eventsource/?closeafter=state&ping=0"), BodyHandlers.ofLines());

        var identity = new ObjectChange(0, Optional.of(Json.write(Json.object())));
        node.node.write(new Command.SetObjects(new AccountId(2), ObjectKind.IDENTITY, List.of(identity)));
        node.node.write(new Command.CreateMailbox(new AccountId(2), "Shared"));

        assertThat(stream.body().collect(Collectors.joining()))
                .contains("Mailbox")
                .doesNotContain("Identity");
    }

    @Test
    void aBlobIsCopiedByItsCreationId() throws IOException {
        share(Sharing.WRITE);

        JsonNode responses = call("[['Blob/upload', {'accountId': 'a1', 'create': {'b': {'data': []}}}, '0'],"
                + "['Blob/copy', {'fromAccountId': 'a1', 'accountId': 'a2', 'blobIds': ['#b']}, '1']]");

        assertThat(responses
                        .at("/1/1/copied")
                        .has(responses.at("/0/1/created/b/id").asText()))
                .as("%s", responses)
                .isTrue();
    }

    @Test
    void blobsAreCopiedFromIt() throws IOException {
        share(Sharing.WRITE);
        String blob = Json.read(node.send(
                                node.request("/jmap/upload/a2/").POST(BodyPublishers.ofString("shared")),
                                BodyHandlers.ofByteArray())
                        .body())
                .path("blobId")
                .asText();

        JsonNode copied = call("[['Blob/copy', {'fromAccountId': 'a2', 'accountId': 'a1', 'blobIds': ['" + blob
                        + "', 'b1']}, '0']]")
                .path(0)
                .path(1);

        assertThat(copied.path("notCopied").path("b1").path("type").asText()).isEqualTo("blobNotFound");
        assertThat(node.send(
                                node.request("/jmap/download/a1/"
                                        + copied.path("copied").path(blob).asText() + "/x"),
                                BodyHandlers.ofString())
                        .body())
                .isEqualTo("shared");
    }

    @Test
    void grantsOnlyReadingWhileItIsReadOnly() throws IOException {
        String get = "[['Mailbox/get', {'accountId': 'a2', 'ids': ['m1']}, '0']]";
        share(Sharing.READ);
        JsonNode reader = call(get).at("/0/1/list/0/myRights");
        share(Sharing.WRITE);
        JsonNode writer = call(get).at("/0/1/list/0/myRights");

        assertThat(reader.propertyStream().filter(right -> right.getValue().asBoolean()))
                .singleElement()
                .satisfies(right -> assertThat(right.getKey()).isEqualTo("mayReadItems"));
        assertThat(writer.path("mayAddItems").asBoolean()).isTrue();
    }

    @Test
    void destroysTheOriginalWhoseCreationIdTheCopyTakes() throws IOException {
        var _ = write();

        JsonNode answers =
                call("[['Email/set', {'accountId': 'a2', 'create': {'k': {'mailboxIds': {'m1': true}}}}, '0'],"
                        + "['Email/copy', {'fromAccountId': 'a2', 'accountId': 'a1', 'onSuccessDestroyOriginal': true,"
                        + " 'create': {'k': {'id': '#k', 'mailboxIds': {'m1': true}}}}, '1']]");

        assertThat(answers.at("/2/1/destroyed")).containsExactly(answers.at("/0/1/created/k/id"));
    }

    @Test
    void isNotDownloadedFromOnAReplicaThatMayLackTheEndOfTheShare() throws IOException {
        String blob = call("[['Email/get', {'accountId': 'a2', 'ids': ['" + write() + "']}, '0']]")
                .at("/0/1/list/0/blobId")
                .asText();
        var download = node.request("/jmap/download/a2/" + blob + "/x");
        assertThat(node.send(download, BodyHandlers.discarding()).statusCode()).isEqualTo(200);

        node.node.log.unapplied = 1;

        assertThat(node.send(download, BodyHandlers.discarding()).statusCode()).isEqualTo(503);
    }

    @Test
    void takesNoUploadOnAReplicaThatCannotConfirmTheShare() throws IOException {
        share(Sharing.WRITE);
        node.node.log.confirmsNoReads = true;

        assertThat(upload("a2")).isEqualTo(503);
    }

    @Test
    void aGuestsUploadsCountForTheGuest() throws IOException {
        share(Sharing.WRITE);
        List<Socket> slow = new ArrayList<>();
        try {
            while (slow.size() < JmapLimits.MOST_UPLOADS) {
                slow.add(new Socket("127.0.0.1", node.port()));
                beginUpload(slow.getLast());
            }

            assertThat(upload("a1")).isEqualTo(400);
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    /** Returns when the server waits for the body. */
    private void beginUpload(Socket socket) throws IOException {
        String login =
                node.request("/").build().headers().firstValue("Authorization").orElseThrow();
        String head = "POST /jmap/upload/a2/ HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + login
                + "\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n";
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("HTTP/1.1 100");
    }

    @Test
    void isReadOnlyWhenOneOfTwoRowsSaysSo() throws IOException {
        share(Sharing.WRITE);
        byte[] second = new SharedAccount(new AccountId(2), true).encode();
        node.node.write(new Command.SetObjects(
                new AccountId(1), ObjectKind.SHARED_ACCOUNT, List.of(new ObjectChange(0, Optional.of(second)))));

        assertThat(session().at("/accounts/a2/isReadOnly").asBoolean()).isTrue();
        assertThat(upload("a2")).isEqualTo(403);
    }

    private int upload(String account) throws IOException {
        var request = node.request("/jmap/upload/" + account + "/").POST(BodyPublishers.ofString("x"));
        return node.send(request, BodyHandlers.discarding()).statusCode();
    }
}
