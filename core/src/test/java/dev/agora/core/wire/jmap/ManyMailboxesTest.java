package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.model.MailboxId;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What concerns one mailbox reads few rows in an account with 1,000 of them. */
class ManyMailboxesTest {
    private static final int FEW = 100;

    private JmapNode jmap;

    @BeforeEach
    void start(@TempDir Path folder) {
        jmap = new JmapNode(folder);
        jmap.node.writeMany(
                1000,
                number -> new Command.CreateMailbox(jmap.account, "Work/Client" + number / 30 + "/Job" + number, ""));
    }

    @AfterEach
    void stop() {
        jmap.close();
    }

    @Test
    void getsOneMailboxWithoutReadingTheOthers() throws IOException {
        JsonNode answer = jmap.call("Mailbox/get", "{'ids':['m9','m99999','x']}");

        assertThat(answer.findValuesAsText("name")).containsExactly("Job0");
        assertThat(answer.path("notFound")).hasSize(2);
        assertThat(jmap.node.counted.takeRows()).isLessThan(FEW);
    }

    @Test
    void setsMailboxesWithoutReadingTheOthers() throws IOException {
        JsonNode answer = jmap.call(
                "Mailbox/set",
                "{'create':{'new':{'name':'New','parentId':'m9'}},'update':{'m10':{'name':'Old'}},'destroy':['m11']}");

        assertThat(List.of("created", "updated", "destroyed"))
                .allMatch(outcome -> answer.path(outcome).size() == 1);
        assertThat(jmap.node.counted.takeRows()).isLessThan(FEW);
    }

    @Test
    void resolvesASubAddressWithoutReadingAllMailboxes() {
        assertThat(mailboxOf("anna+work/CLIENT0/job0@example.org")).contains(new MailboxId(9));
        assertThat(mailboxOf("anna+shop@example.org")).isEmpty();
        assertThat(jmap.node.counted.takeRows()).isLessThan(FEW);
    }

    @Test
    void tellsClientsHowDeepMailboxesMayBe() throws IOException {
        byte[] session = jmap.send(jmap.request("/.well-known/jmap"), HttpResponse.BodyHandlers.ofByteArray())
                .body();

        assertThat(Json.read(session).findValuesAsText("maxMailboxDepth")).containsOnly("32");
    }

    private Optional<MailboxId> mailboxOf(String address) {
        return ((DeliveryService.Resolution.Found) jmap.node.delivery.resolve(address))
                .recipient()
                .mailbox();
    }
}
