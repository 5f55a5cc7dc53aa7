package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.MailService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What JMAP shows of mail that came as IMAP brings it, and of names that IMAP spells its own way. */
final class OtherDoorTest extends OnJmapNode {
    @Test
    void keepsAThreadInTheListWhoseMessagesCameTogether() throws IOException {
        append(
                mail("Message-ID: <a@x>\r\nSubject: s\r\n\r\n", Set.of(), 1),
                mail("References: <a@x>\r\nSubject: Re: s\r\n\r\n", Set.of(), 2));
        String query = "'collapseThreads':true,'sort':[{'property':'receivedAt','isAscending':false}]";
        JsonNode list = node.call("Email/query", "{" + query + "}");
        assertThat(list.path("ids")).hasToString("[\"e2\"]");

        node.call("Email/set", "{'destroy':['e2']}");

        JsonNode changes =
                node.call("Email/queryChanges", "{" + query + ",'sinceQueryState':" + list.path("queryState") + "}");
        assertThat(changes.path("added").findValuesAsText("id")).containsExactly("e1");
    }

    @Test
    void takesNoKeywordOfImapForASystemFlag() throws IOException {
        append(mail("\r\n", Set.of("$Seen", "\\Flagged"), 1));

        assertThat(node.call("Email/get", "{'ids':['e1']}").at("/list/0/keywords"))
                .hasToString("{\"$flagged\":true}");
    }

    @Test
    void tellsHowItSpellsANameAndARole() throws IOException {
        JsonNode made = node.call(
                "Mailbox/set", "{'create':{'a':{'name':'Entwu\\u0308rfe','role':'ALL'},'b':{'name':'Inbox'}}}");

        assertThat(made.at("/created/a/name").asText()).isEqualTo("Entwürfe");
        assertThat(made.at("/created/a/role").asText()).isEqualTo("all");
        assertThat(made.at("/notCreated/b/existingId").asText()).isEqualTo("m1");
    }

    @Test
    void findsTheNameOfAGroup() throws IOException {
        append(mail("To: Board: bob@example.org;\r\n\r\n", Set.of(), 1));

        assertThat(node.call("Email/query", "{'filter':{'to':'Board'}}").path("ids"))
                .hasToString("[\"e1\"]");
    }

    private MailService.NewMail mail(String text, Set<String> flags, int second) {
        return new MailService.NewMail(
                node.node.spool(text.getBytes(StandardCharsets.UTF_8)), flags, Instant.ofEpochSecond(second));
    }

    private void append(MailService.NewMail... mails) {
        var _ = node.node.mail.append(
                node.account, node.node.inbox(node.account).id(), List.of(mails));
    }
}
