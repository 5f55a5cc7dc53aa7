package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Requests whose password is revoked while they are at work. */
final class RevokedRequestTest extends OnJmapNode {
    @Test
    void sendsNoFurtherMailAndAnswersNoFurtherCall() throws IOException {
        node.node.fill(node.account, 1, _ -> "From: anna@example.org\r\nTo: anna@example.org\r\n\r\n");
        String one = "{'emailId':'e1','identityId':"
                + node.call("Identity/get", "{}").at("/list/0/id") + "}";
        String calls =
                "[['EmailSubmission/set',{'create':{'a':" + one + ",'b':" + one + "}},'0'],['Email/query',{},'1']]";
        node.node.log.before(Command.Deliver.class, () -> node.revokesAfterLogin = true);

        JsonNode answers = node.call(Json.read(calls.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));

        assertThat(answers.at("/0/1/notCreated/b/type").asText())
                .as("%s", answers)
                .isEqualTo("forbidden");
        assertThat(answers.at("/1/1/type").asText()).isEqualTo("forbidden");
        assertThat(node.node.inbox(node.account).messages()).isEqualTo(2);
    }

    @Test
    void hasASessionToEndWhileItIsAtWork() throws IOException {
        AtomicInteger open = new AtomicInteger();
        node.node.log.before(Command.ChangeMailbox.class, () -> open.set(node.sessions.count()));

        var _ = node.call("Mailbox/set", "{'create':{'a':{'name':'new'}}}");

        assertThat(open).hasValue(1);
    }

    @Test
    void beginsNoDownloadForAPasswordThatWasRevokedAfterTheLogin() throws IOException {
        node.node.deliver("anna@example.org", "text");
        String blob = node.call("Email/get", "{'ids':['e1'],'properties':['blobId']}")
                .at("/list/0/blobId")
                .asText();
        node.revokesAfterLogin = true;

        var answer =
                node.send(node.request("/jmap/download/a1/" + blob + "/mail"), HttpResponse.BodyHandlers.discarding());

        assertThat(answer.statusCode()).isEqualTo(401);
    }

    @Test
    void cutsADownloadWhoseClientReadsSlowly() throws IOException {
        node.node.deliver("anna@example.org", "a line of text\r\n".repeat(2_000_000));
        String blob = node.call("Email/get", "{'ids':['e1'],'properties':['blobId']}")
                .at("/list/0/blobId")
                .asText();

        try (InputStream body = node.send(
                        node.request("/jmap/download/a1/" + blob + "/mail"), HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            node.sessions.endUnless(_ -> false, Sessions.REVOKED);
            await().atMost(Duration.ofSeconds(30)).until(() -> node.sessions.count() == 0);

            assertThatThrownBy(() -> body.transferTo(OutputStream.nullOutputStream()))
                    .isInstanceOf(IOException.class);
        }
    }
}
