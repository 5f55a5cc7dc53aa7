package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client saves a draft by creating the next version and destroying the last one. */
final class DraftSavingTest extends OnJmapNode {
    private static final String DRAFT = "'mailboxIds': {'m1': true}, 'keywords': {'$Draft': true}";
    private static final String EXPIRED =
            "{" + DRAFT + ", 'attachments': [{'blobId': 'b" + "0".repeat(64) + "', 'type': 'image/png'}]}";

    @BeforeEach
    void saveADraftAndAMessage() throws IOException {
        node.call("Email/set", "{'create': {'d': {" + DRAFT + "}, 'm': {'mailboxIds': {'m1': true}}}}");
    }

    @Test
    void destroysTheLastVersionOnceTheNextIsSaved() throws IOException {
        JsonNode answer = node.call("Email/set", "{'create': {'d': {" + DRAFT + "}}, 'destroy': ['e1']}");

        assertThat(answer.path("destroyed")).hasToString("[\"e1\"]");
    }

    @Test
    void keepsItAboveTheQuotaUntilItIsDestroyedAlone() throws IOException {
        node.node.write(new Command.SetQuota("anna@example.org", 1));

        JsonNode answer = node.call("Email/set", "{'create': {'d': {" + DRAFT + "}}, 'destroy': ['e1']}");

        assertThat(answer.findValuesAsText("type")).containsExactly("overQuota", "forbidden");
        assertThat(node.call("Email/set", "{'destroy': ['e1']}").path("destroyed"))
                .hasSize(1);
    }

    @Test
    void keepsOnlyDraftsWhenAnAttachmentHasExpired() throws IOException {
        JsonNode answer = node.call("Email/set", "{'create': {'d': " + EXPIRED + "}, 'destroy': ['e1', 'e2']}");

        assertThat(answer.findValuesAsText("type")).containsExactly("blobNotFound", "forbidden");
        assertThat(answer.path("destroyed")).hasToString("[\"e2\"]");
    }

    @Test
    void destroysItBesideAnotherMessageThatFails() throws IOException {
        JsonNode answer = node.call("Email/set", "{'create': {'m': {'mailboxIds': {}}}, 'destroy': ['e1']}");

        assertThat(answer.path("destroyed")).hasSize(1);
    }

    @Test
    void keepsItWhenAnEarlierCallHadAnOldState() throws IOException {
        JsonNode answers = thenDestroy("'Email/set', {'ifInState': '1', 'create': {'d': {" + DRAFT + "}}}");

        assertThat(answers.findValuesAsText("type")).containsExactly("stateMismatch", "forbidden");
    }

    @Test
    void keepsItWhenAnEarlierCallMetAFullDisk() throws IOException {
        String blob =
                node.call("Email/get", "{'ids': ['e2']}").at("/list/0/blobId").asText();
        node.node.noSpace = Optional.of("the disk of node 1 is short of space");

        JsonNode answers = thenDestroy("'Email/import', {'emails': {'d': {" + DRAFT + ", 'blobId': '" + blob + "'}}}");

        assertThat(answers.findValuesAsText("type")).containsExactly("serverUnavailable", "forbidden");
    }

    private JsonNode thenDestroy(String first) throws IOException {
        String calls = "[[" + first + ", '0'], ['Email/set', {'destroy': ['e1']}, '1']]";
        return node.call(Json.read(calls.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }
}
