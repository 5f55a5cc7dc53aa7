package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.BlobId;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client gets of unusual mail, and of mail that an older version took apart (ADR 68). */
final class OddMailTest extends OnJmapNode {
    @ParameterizedTest
    @ValueSource(strings = {"", "Delivered-To: anna@example.org\r\n"})
    void downloadsThePartThatTheStoredSummaryNames(String added) throws IOException {
        String body = "--b\r\n\r\none\r\n--b--\r\n";
        String message = "Content-Type: multipart/mixed; boundary*0=b\r\n\r\n" + body;
        // The summary of a version that did not find the boundary.
        store(added, message, message.replace("boundary", "unknown_"));

        String blob = email("'textBody'").at("/textBody/0/blobId").asText();

        var download = node.request("/jmap/download/a1/" + blob + "/text?type=text/plain");
        assertThat(node.send(download, BodyHandlers.ofString()).body()).isEqualTo(body);
    }

    @Test
    void readsMessageIdsAsUtf8() throws IOException {
        String message = "Message-ID: <\u00e4@x>\r\nReferences: <\u00f6@x>\r\n\r\n";
        store("", message, message);

        JsonNode email = email("'messageId', 'references'");

        assertThat(email.at("/messageId/0").asText()).isEqualTo("\u00e4@x");
        assertThat(email.at("/references/0").asText()).isEqualTo("\u00f6@x");
    }

    @Test
    void givesAllReferencesThoughTheSummaryLacksSome() throws IOException {
        String message = "References:" + (" <" + "a".repeat(90) + "@x>\r\n").repeat(48) + "\r\n";
        store("", message, message);

        assertThat(email("'references'").path("references").size()).isEqualTo(48);
    }

    /** RFC 8621 §4.1.2.1. */
    @Test
    void dropsNulFromARawField() throws IOException {
        String message = "Comments: a\0b\r\n\r\n";
        store("", message, message);

        assertThat(email("'header:Comments'").path("header:Comments").asText()).isEqualTo(" ab");
    }

    @Test
    void failsAQueryByHeaderThatCannotReadAMessage() throws IOException {
        // The summary has no room for so long a header.
        node.append("X-Tag: " + "a ".repeat(10_000) + "\r\n\r\n" + " ".repeat(Spool.MOST_IN_MEMORY));
        JsonNode query =
                Json.read(utf8("[['Email/query', {'filter': {'header': ['X-Tag']}}, '0']]".replace('\'', '"')));
        assertThat(node.call(query).at("/0/1/ids")).hasSize(1);

        try (Stream<Path> files = Files.walk(folder.resolve("blobs"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }

        assertThat(node.call(query).at("/0/1/type").asText()).isEqualTo("serverUnavailable");
    }

    @Test
    void findsNoEncodingProblemWhereItStopsDecoding() throws IOException {
        String message = "Content-Type: text/plain; charset=utf-8\r\n\r\n" + "\u20ac".repeat(100_000);
        node.append(message);

        JsonNode value = node.call("Email/get", "{'ids': ['e1'], 'fetchAllBodyValues': true, 'maxBodyValueBytes': 7}")
                .findParent("isTruncated");

        assertThat(value.toString())
                .isEqualTo("{\"value\":\"\u20ac\u20ac\",\"isEncodingProblem\":false,\"isTruncated\":true}");
    }

    /** RFC 7493 §2.1. CESU-8 can write half a surrogate pair. */
    @Test
    void leavesNoHalfCharacterInASnippet() throws IOException {
        node.append("Content-Type: text/plain; charset=cesu-8\r\nContent-Transfer-Encoding: quoted-printable\r\n"
                + "\r\n=ED=A0=80 harbour");

        JsonNode snippets = node.call("SearchSnippet/get", "{'emailIds': ['e1'], 'filter': {'body': 'harbour'}}");

        assertThat(snippets.at("/list/0/preview").asText()).isEqualTo("? <mark>harbour</mark>");
    }

    private void store(String added, String message, String summarized) {
        Body body = new Body.Inline(BlobId.of(new byte[BlobId.BYTES]), utf8(message));
        byte[] summary = Summary.of(MessageBytes.of(utf8(summarized))).encode();
        var arrival = new Command.Append.Arrival(
                new NewMessage(body, summary, List.of()), List.of(), Instant.EPOCH, utf8(added), new byte[0]);
        node.node.write(new Command.Append(
                node.account, List.of(node.node.inbox(node.account).id()), List.of(arrival)));
    }

    private JsonNode email(String properties) throws IOException {
        String calls = "[['Email/get', {'ids': ['e1'], 'properties': [" + properties + "]}, '0']]";
        return node.call(Json.read(utf8(calls.replace('\'', '"')))).at("/0/1/list/0");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
