package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.raft.directory.LogMark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three nodes go back to snapshots of their disks. Unless a vote splits, they elect a second leader for a term that has had one, so Raft takes two logs for the same (ADR 87). */
class RolledBackIT {
    private final List<String> acknowledged = new ArrayList<>();

    @Test
    void getsBackTheMailThatOnlyTheThirdNodeHas(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(folder, "")) {
            List<NodeProcess> majority = cluster.nodes().subList(0, 2);
            NodeProcess third = cluster.node(3);
            deliver(cluster.node(1), 1);
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            cluster.nodes().forEach(NodeProcess::kill);
            for (NodeProcess node : majority) {
                takeSnapshot(node.data());
                node.start();
            }
            ProcessCluster.awaitOpen(cluster.node(1));
            third.start();
            deliver(third, 10);
            cluster.awaitCaughtUp(third);
            cluster.nodes().forEach(NodeProcess::kill);

            for (NodeProcess node : majority) {
                node.use(snapshot(node.data()));
                node.start();
            }
            deliver(cluster.node(1), 30);
            String ambiguous = uidValidity(cluster.node(1));
            third.start();

            for (NodeProcess node : cluster.nodes()) {
                await().atMost(Duration.ofMinutes(2))
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() -> assertThat(shown(node)).containsExactlyInAnyOrderElementsOf(acknowledged));
                assertThat(uidValidity(node)).isNotEqualTo(ambiguous);
            }
        }
    }

    /** Unlike a copy, a snapshot keeps the time at which the mark was made. The node replaces that file and never changes it, so a link does the same. */
    private static void takeSnapshot(Path data) throws IOException {
        Tool.run("cp", "-a", data.toString(), snapshot(data).toString());
        Tool.run(
                "ln",
                "-f",
                data.resolve(LogMark.FILE).toString(),
                snapshot(data).toString());
    }

    private static Path snapshot(Path data) {
        return data.resolveSibling(data.getFileName() + "-snapshot");
    }

    private void deliver(NodeProcess node, int mails) throws IOException {
        ProcessCluster.awaitOpen(node);
        for (int sent = 0; sent < mails; sent++) {
            LedgerMail mail = LedgerMail.of("rolled", acknowledged.size());
            PatientSender.deliver(node, mail);
            acknowledged.add(mail.messageId());
        }
    }

    private static String uidValidity(NodeProcess node) throws IOException {
        try (Imap session = new Imap(node)) {
            return session.command("STATUS INBOX (UIDVALIDITY)").stream()
                    .filter(line -> line.startsWith("* STATUS"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static List<String> shown(NodeProcess node) throws IOException {
        try (Imap session = new Imap(node)) {
            return session.messages().stream().map(Imap.Message::messageId).toList();
        }
    }
}
