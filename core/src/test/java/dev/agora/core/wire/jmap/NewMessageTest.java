package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages that clients write (RFC 8621 §4.6). Backticks stand for the quotes of JSON. */
final class NewMessageTest extends OnJmapNode {
    private static final String UPLOAD =
            "[`Blob/upload`, {`create`: {`b`: {`data`: [{`data:asText`: `Subject: a`}]}}}, `0`]";

    /** RFC 9404 §4.1. */
    @Test
    void takesABlobByItsCreationId() throws IOException {
        JsonNode imported =
                last(UPLOAD, "[`Email/import`, {`emails`: {`e`: {`mailboxIds`: {`m1`: true}, `blobId`: `#b`}}}, `1`]");
        JsonNode attached = last(UPLOAD, create("`attachments`: [{`blobId`: `#b`}]"));

        assertThat(imported.path("created")).as("%s", imported).hasSize(1);
        assertThat(attached.path("created")).as("%s", attached).hasSize(1);
    }

    @Test
    void getsADateAndAnIdWhereTheClientGaveNull() throws IOException {
        JsonNode email = written("`sentAt`: null, `messageId`: null", "`sentAt`, `messageId`");

        assertThat(email.path("sentAt").isTextual()).isTrue();
        assertThat(email.path("messageId")).hasSize(1);
    }

    /** RFC 5322 §4: the names of zones are read, and not written. */
    @Test
    void getsADateWithANumericZone() throws IOException {
        assertThat(written("`subject`: `a`", "`header:Date`")
                        .path("header:Date")
                        .asText())
                .endsWith(" +0000");
    }

    @Test
    void writesParametersThatEveryReaderTakesWhole() throws IOException {
        JsonNode email = written(
                "`attachments`: [{`blobId`: `#b`, `name`: `O'Brien.txt`, `charset`: `a\\r\\n\\r\\nb`}]",
                "`header:Content-Disposition`, `attachments`");

        assertThat(email.path("header:Content-Disposition").asText()).endsWith("filename=\"O'Brien.txt\"");
        assertThat(email.at("/attachments/0/size").asInt()).isEqualTo("Subject: a".length());
    }

    /** An upload answers with the type that it was sent with. */
    @Test
    void takesATypeWithParameters() throws IOException {
        JsonNode email =
                written("`attachments`: [{`blobId`: `#b`, `type`: `text/csv; charset=koi8-r`}]", "`attachments`");

        assertThat(email.at("/attachments/0/type").asText()).isEqualTo("text/csv");
        assertThat(email.at("/attachments/0/charset").asText()).isEqualTo("koi8-r");
    }

    /** RFC 8620 §5.3. */
    @Test
    void isAPatchOfItself() throws IOException {
        JsonNode email = written("`subject`: `a`", "`bodyStructure`, `headers`, `header:Subject:asText`");
        String update = "[`Email/set`, {`update`: {" + email.path("id") + ": %s}}, `1`]";

        assertThat(last(update.formatted(email)).path("updated")).hasSize(1);
        assertThat(last(update.formatted("{`header:Subject:asText`: `b`}")).path("notUpdated"))
                .hasSize(1);
    }

    @Test
    void isRefusedWhereAListIsExpectedAndATextIsGiven() throws IOException {
        for (String property : new String[] {"header:X-Tag:asText:all", "attachments"}) {
            JsonNode response = last(create("`" + property + "`: `a`"));

            assertThat(response.at("/notCreated/e/properties/0").asText()).isEqualTo(property);
        }
    }

    @Test
    void keepsAnImageWithoutADispositionWithItsHtml() throws IOException {
        JsonNode email = written(
                "`htmlBody`: [{`partId`: `h`}], `bodyValues`: {`h`: {`value`: `<img src=cid:i@x>`}},"
                        + "`attachments`: [{`blobId`: `#b`, `type`: `image/png`, `cid`: `i@x`, `disposition`: null}]",
                "`bodyStructure`");

        assertThat(email.at("/bodyStructure/type").asText()).isEqualTo("multipart/related");
        assertThat(email.at("/bodyStructure/subParts/1/disposition").isNull()).isTrue();
    }

    @Test
    void namesTooManyKeywordsByTheirOwnError() throws IOException {
        String most =
                IntStream.range(0, 128).mapToObj(at -> "`k" + at + "`: true").collect(Collectors.joining(","));

        JsonNode created = last(create("`keywords`: {" + most + ", `more`: true}"));
        JsonNode updated = last(
                create("`keywords`: {" + most + "}"),
                "[`Email/set`, {`update`: {`#e`: {`keywords/more`: true}}}, `2`]");

        assertThat(created.at("/notCreated/e/type").asText()).isEqualTo("tooManyKeywords");
        assertThat(updated.path("notUpdated").findValuesAsText("type")).containsExactly("tooManyKeywords");
    }

    @Test
    void takesAnAttachmentOfTheAnnouncedSize() throws IOException {
        JsonNode session = fetch(node.request("/jmap/session"));
        byte[] file = new byte[session.findValue("maxSizeAttachmentsPerEmail").asInt()];
        String account = session.path("accounts").fieldNames().next();
        JsonNode upload =
                fetch(node.request("/jmap/upload/" + account + "/").POST(HttpRequest.BodyPublishers.ofByteArray(file)));

        JsonNode response = last(create("`attachments`: [{`blobId`: " + upload.path("blobId") + "}]"));

        assertThat(response.path("created")).as("%s", response).hasSize(1);
    }

    private JsonNode fetch(HttpRequest.Builder request) throws IOException {
        return Json.read(
                node.send(request, HttpResponse.BodyHandlers.ofByteArray()).body());
    }

    /** The response to the last of these calls. */
    private JsonNode last(String... calls) throws IOException {
        String json = "[" + String.join(",", calls).replace('`', '"') + "]";
        return node.call(Json.read(json.getBytes(StandardCharsets.UTF_8)))
                .path(calls.length - 1)
                .path(1);
    }

    private JsonNode written(String given, String wanted) throws IOException {
        return last(UPLOAD, create(given), "[`Email/get`, {`ids`: [`#e`], `properties`: [" + wanted + "]}, `2`]")
                .at("/list/0");
    }

    private static String create(String properties) {
        return "[`Email/set`, {`create`: {`e`: {`mailboxIds`: {`m1`: true}, " + properties + "}}}, `1`]";
    }
}
