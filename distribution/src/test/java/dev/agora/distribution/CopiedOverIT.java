package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator restores a lone node from a copy, and later writes the same copy over the running node, which has begun a new epoch by then (ADR 137). */
class CopiedOverIT {
    private final List<String> acknowledged = new ArrayList<>();

    @Test
    void acknowledgesNothingMoreAndKeepsTheMailOfBothLogs(@TempDir Path folder) throws Exception {
        NodeProcess node = new NodeProcess(1, Site.loopback(1).getFirst(), folder, "", List.of());
        try (ProcessCluster cluster = new ProcessCluster(List.of(node))) {
            cluster.start();
            cluster.awaitFormed();
            cluster.addAccount(ProcessCluster.ADDRESS);
            deliver(node, 0);
            node.stop();
            Path copy = node.data();
            node.use(folder.resolve("restored"));
            copyOver(copy, node);
            node.start();
            deliver(node, 0);
            deliver(node, 200_000);

            copyOver(copy, node);

            assertThatIOException()
                    .isThrownBy(() -> Lmtp.deliver(node, LedgerMail.of("late", 0)))
                    .withMessageContaining("451");
            node.kill();
            node.start();
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() ->
                            assertThat(shown(node)).containsAll(acknowledged).doesNotHaveDuplicates());
        }
    }

    private static void copyOver(Path copy, NodeProcess node) throws IOException {
        Tool.run("cp", "-a", copy + "/.", node.data().toString());
    }

    private void deliver(NodeProcess node, int octets) throws IOException {
        ProcessCluster.awaitOpen(node);
        LedgerMail mail = new LedgerMail("copied", acknowledged.size(), ProcessCluster.ADDRESS, octets);
        PatientSender.deliver(node, mail);
        acknowledged.add(mail.messageId());
    }

    private static List<String> shown(NodeProcess node) throws IOException {
        try (Imap session = new Imap(node)) {
            return session.messages().stream().map(Imap.Message::messageId).toList();
        }
    }
}
