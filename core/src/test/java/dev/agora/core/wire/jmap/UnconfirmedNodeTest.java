package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.NoOtherNodes;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that no majority answers may show old mail, but says nothing final of what it lacks. */
final class UnconfirmedNodeTest {
    private JmapNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new JmapNode(
                folder,
                Optional.empty(),
                new JmapService.Cluster(
                        new NodeId(1), new NoOtherNodes(), Optional::empty, () -> Duration.ZERO, "127.0.0.1", true),
                true);
        node.append("From: anna@example.org\r\nTo: anna@example.org\r\n\r\n");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void refusesAWriteAsAWholeWhileItIsCutOff() throws IOException {
        cutOff();

        HttpResponse<byte[]> answer =
                node.post(Json.read("[[\"Email/set\",{\"destroy\":[\"e2\"]},\"0\"]]".getBytes(StandardCharsets.UTF_8)));

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.headers().firstValue("Retry-After")).isPresent();
    }

    @Test
    void callsNoMessageNotFoundBeforeItKnowsThatItIsCutOff() throws IOException {
        node.node.log.confirmsNoReads = true;

        assertThat(node.call("Email/set", "{'update':{'e2':{'keywords/$seen':true}}}")
                        .path("type")
                        .asText())
                .isEqualTo("serverUnavailable");
    }

    @Test
    void sendsNoMailBeforeItKnowsThatItIsCutOff() throws IOException {
        JsonNode identity = node.call("Identity/get", "{}").at("/list/0/id");
        node.node.log.hasMajority = false;

        JsonNode answer =
                node.call("EmailSubmission/set", "{'create':{'s':{'emailId':'e1','identityId':" + identity + "}}}");

        assertThat(answer.path("description").asText()).contains("the other nodes do not answer");
    }

    @Test
    void deniesALaterStateOnlyWhenItIsConfirmed() throws IOException {
        long state = node.call("Email/get", "{'ids':[]}").path("state").asLong();
        String later = "{'sinceState':'" + (state + 1_000_000) + "'}";
        assertThat(node.call("Email/changes", later).path("type").asText()).isEqualTo("cannotCalculateChanges");

        cutOff();

        assertThat(node.call("Email/changes", later).path("type").asText()).isEqualTo("serverUnavailable");
        assertThat(node.call("Email/changes", "{'sinceState':'" + state + "'}").has("newState"))
                .isTrue();
    }

    @Test
    void deniesABlobOrAnAccountOnlyWhenItIsConfirmed() throws IOException {
        String known =
                node.call("Email/get", "{'ids':['e1']}").at("/list/0/blobId").asText();
        assertThat(download("a1/absent")).isEqualTo(404);
        assertThat(download("a2/" + known)).isEqualTo(404);

        cutOff();

        assertThat(download("a1/absent")).isEqualTo(503);
        assertThat(download("a2/" + known)).isEqualTo(503);
        assertThat(download("a1/" + known)).isEqualTo(200);
    }

    @Test
    void showsNoMessageWhereOldMailIsRefused(@TempDir Path folder) throws IOException {
        node.close();
        node = new JmapNode(folder.resolve("refusing"));
        node.append("\r\ntext");
        String known =
                node.call("Email/get", "{'ids':['e1']}").at("/list/0/blobId").asText();

        cutOff();

        assertThat(download("a1/" + known)).isEqualTo(503);
    }

    @Test
    void callsNoSourceNotFoundBeforeItKnowsThatItIsCutOff() throws IOException {
        node.node.log.hasMajority = false;

        assertThat(node.call("Blob/copy", "{'fromAccountId':'a2','blobIds':[]}")
                        .path("type")
                        .asText())
                .isEqualTo("serverUnavailable");
    }

    @Test
    void writesNothingWhenCatchingUpBringsARevocation() throws IOException {
        var log = node.node.log;
        log.confirmsNoReads = true;
        int asked = log.confirmedReads.get();
        node.afterCredentialCheck = () -> {
            if (log.confirmedReads.get() > asked) {
                log.confirmsNoReads = false;
                node.revokesAfterLogin = true;
            }
        };

        assertThat(node.call("Email/set", "{'destroy':['e1']}").path("type").asText())
                .isEqualTo("forbidden");
    }

    private int download(String blob) throws IOException {
        return node.send(node.request("/jmap/download/" + blob + "/name"), BodyHandlers.discarding())
                .statusCode();
    }

    private void cutOff() {
        node.node.log.hasMajority = false;
        node.node.log.isolation = Optional.of("no leader");
    }
}
