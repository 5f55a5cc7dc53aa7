package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

/** How clients follow a quota (RFC 9425 §4.3, §6). */
final class QuotaTest extends OnJmapNode {
    @Test
    void tellsOfAQuotaThatComesChangesAndGoes() throws IOException {
        String none = state();
        limit(5000);
        assertThat(changes(none).path("created")).hasSize(1);
        assertThat(queryChanges(none).path("added")).hasSize(1);

        String empty = state();
        write();
        assertThat(changes(empty).path("updatedProperties")).hasToString("[\"used\"]");

        String small = state();
        limit(9000);
        assertThat(changes(small).path("updated")).hasSize(1);
        assertThat(changes(small).path("updatedProperties").isNull()).isTrue();
        assertThat(changes(state()).path("updated")).isEmpty();

        limit(0);
        assertThat(changes(small).path("destroyed")).hasSize(1);
        assertThat(queryChanges(small).path("removed")).hasSize(1);
        assertThat(changes("7").path("type").asText()).isEqualTo("cannotCalculateChanges");
    }

    @Test
    void pushesAQuotaOnlyToThoseWhoWantIt() throws IOException {
        write();
        assertThat(pushed("*")).doesNotContain("Quota");

        limit(5000);
        String named = "\"Quota\":\"" + state() + "\"";
        assertThat(pushed("*")).contains(named);
        assertThat(pushed("Email,Quota")).contains(named);
        assertThat(pushed("Email")).doesNotContain("Quota");
    }

    @Test
    void forgetsTheOlderUploadWhenBothExceedTheQuota() throws IOException {
        limit(100);
        String older = upload("a".repeat(60)).path("blobId").asText();
        String newer = upload("b".repeat(60)).path("blobId").asText();

        assertThat(upload("c".repeat(101)).has("blobId")).isFalse();
        assertThat(node.call("Blob/get", "{'ids': ['" + older + "', '" + newer + "']}")
                        .path("notFound"))
                .extracting(JsonNode::asText)
                .containsExactly(older);
    }

    private JsonNode upload(String text) throws IOException {
        var request = node.request("/jmap/upload/a1/").POST(BodyPublishers.ofString(text));
        return Json.read(node.send(request, BodyHandlers.ofByteArray()).body());
    }

    /** What a client hears that has missed all changes. */
    private String pushed(String types) throws IOException {
        var request = node.request("/jmap/eventsource/?closeafter=state&ping=0&types=" + types);
        return node.send(request.header("Last-Event-ID", "a1.0"), BodyHandlers.ofString())
                .body();
    }

    private void limit(long octets) {
        node.node.write(new Command.SetQuota("anna@example.org", octets));
    }

    private void write() throws IOException {
        node.call("Email/set", "{'create': {'m': {'mailboxIds': {'m1': true}, 'subject': 'x'}}}");
    }

    private String state() throws IOException {
        return node.call("Quota/get", "{}").path("state").asText();
    }

    private JsonNode changes(String since) throws IOException {
        return node.call("Quota/changes", "{'sinceState': '" + since + "'}");
    }

    private JsonNode queryChanges(String since) throws IOException {
        return node.call("Quota/queryChanges", "{'sinceQueryState': '" + since + "'}");
    }
}
