package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node behind Postfix: mail goes out by it from JMAP and from mail programs, and comes in by it. */
class PostfixIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String FRIEND = "friend@agora.example";

    @Test
    void usersSendByPostfixWithThePasswordTheyReadWithAndMailComesBackByLmtp(@TempDir Path folder) throws Exception {
        // Postfix's processes run as a user of their own.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        List<Site> sites = Site.loopback(3);
        NodePorts ports = sites.getLast().ports();
        Path sasl = folder.resolve("sasl");
        NodeProcess node = new NodeProcess(
                1,
                sites.getFirst(),
                folder,
                "",
                List.of("--smtp.smarthost=127.0.0.1:" + ports.lmtp(), "--imap.sasl-socket=" + sasl));
        NodeProcess second = new NodeProcess(
                2,
                sites.get(1),
                folder,
                "",
                List.of("--seed-nodes=" + node.site().seed(), "--lmtp.max-size=40MiB"));
        try (ProcessCluster cluster = new ProcessCluster(List.of(node, second))) {
            cluster.start();
            cluster.awaitFormed();
            cluster.addAccount(ProcessCluster.ADDRESS);
            cluster.addAccount(FRIEND);
            await().atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(node.run("cluster", "explain"))
                            .contains("lmtp.max-size differs", "40MiB on node", "50MiB on node"));
            try (Postfix postfix = Postfix.start(folder.resolve("postfix"), ports, node, sasl);
                    Imap friend = new Imap(node, FRIEND, LIMIT)) {
                friend.idle();
                submit(node);
                friend.awaitExists(1);

                LedgerMail mail = new LedgerMail("program", 1, FRIEND, 0);
                assertThat(postfix.send(ProcessCluster.ADDRESS, "wrong", mail)).isEqualTo("535");
                assertThat(postfix.send(ProcessCluster.ADDRESS, ProcessCluster.PASSWORD, mail))
                        .isEqualTo("250");
                friend.awaitExists(2);

                second.kill();
                assertThat(postfix.send(ProcessCluster.ADDRESS, "perhaps a new one", mail))
                        .as("without a majority")
                        .isEqualTo("454");
            }
        }
    }

    /** Writes a message in JMAP and sends it. */
    private static void submit(NodeProcess node) throws Exception {
        try (Jmap client = new Jmap(node)) {
            String account = "{\"accountId\":\"" + client.account() + "\",";
            String inbox = client.call("Mailbox/query", "\"filter\":{\"role\":\"inbox\"}")
                    .path("ids")
                    .path(0)
                    .asText();
            String identity = client.call("Identity/get", "\"ids\":null")
                    .path("list")
                    .path(0)
                    .path("id")
                    .asText();
            JsonNode answers = client.calls("[\"Email/set\"," + account + "\"create\":{\"m\":{\"mailboxIds\":{\""
                    + inbox
                    + "\":true},\"from\":[{\"email\":\"" + ProcessCluster.ADDRESS + "\"}],\"to\":[{\"email\":\""
                    + FRIEND
                    + "\"}],\"subject\":\"By JMAP\",\"bodyValues\":{\"t\":{\"value\":\"Hello.\"}},"
                    + "\"textBody\":[{\"partId\":\"t\",\"type\":\"text/plain\"}]}}},\"0\"],"
                    + "[\"EmailSubmission/set\"," + account + "\"create\":{\"s\":{\"emailId\":\"#m\",\"identityId\":\""
                    + identity + "\"}}},\"1\"]");
            assertThat(answers.path(1).path(1).path("created").has("s"))
                    .as(answers.toString())
                    .isTrue();
        }
    }
}
