package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code agora cluster explain} says on one node of what happens to the others; {@code HealthTest} has the faults that a node finds in itself. */
class ExplainIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final ObjectNode FRESH =
            JsonNodeFactory.instance.objectNode().put("fresh", true);

    @Test
    void namesCauseNodeAndRemedyOfEachFault(@TempDir Path folder) throws Exception {
        // Goal: one line for each fault, without a look at other machines. Method: a jar goes missing and comes back;
        // a node freezes and thaws; then a broker, a stranger's key and a node fail in turn, and each stays so.
        try (BrokerProcess broker = BrokerProcess.start("nats", folder);
                ProcessCluster cluster = ProcessCluster.start(folder, "", broker.settings())) {
            NodeProcess node = cluster.node(1);
            Awaitility.await().atMost(LIMIT).until(() -> said(node).isEmpty());
            hasTheChecksOfTheGuide(node);

            restart(cluster, "-Dagora.home=" + folder);
            awaitWords(node, "2 coordinator: the coordinator Nats is degraded: ");
            awaitWords(node, "put its jar there");
            restart(cluster, "");
            Awaitility.await().atMost(LIMIT).until(() -> said(node).isEmpty());

            cluster.node(3).signal("STOP");
            awaitWords(node, "or the network to it is cut: look at its machine and its links. If it is gone for good");
            cluster.node(3).signal("CONT");
            awaitWords(cluster.node(3), "3 processor: this process has just stood still for ");

            broker.kill();
            awaitWords(node, "3 coordinator: the coordinator Nats is ");
            Awaitility.await("readiness has the same words")
                    .ignoreExceptionsInstanceOf(IOException.class) // A busy node may answer 503 for a moment.
                    .atMost(LIMIT)
                    .until(() -> said(node).contains("1 coordinator: " + readiness(node, "coordinator") + "\n"));

            Process stranger = stranger(node, folder);
            try {
                awaitWords(node, "1 key: another cluster key is used by the node at ");
            } finally {
                stranger.destroyForcibly().onExit().join();
            }

            cluster.node(3).kill();
            awaitWords(node, "3 node: it is down: ");
            awaitWords(node, "'agora cluster remove 3'");
            Awaitility.await("readiness names the dead node")
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .atMost(LIMIT)
                    .until(() -> readiness(node, "members").startsWith("node 3: it is down: "));
            staysOutOnceRemoved(node, cluster.node(3));
        }
    }

    /** The guide's table names each check. */
    private static void hasTheChecksOfTheGuide(NodeProcess node) throws IOException {
        List<String> documented = Pattern.compile("(?m)^\\| `([a-z`, ]+)` \\|.*\\| (yes|no)\\b[^|]*\\|$")
                .matcher(Files.readString(Path.of("..", "docs", "operating.md")))
                .results()
                .flatMap(row -> Stream.of(row.group(1).split("`, `")))
                .toList();

        Awaitility.await()
                .ignoreExceptionsInstanceOf(IOException.class)
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                checks(node).map(each -> each.path("name").asText()))
                        .containsExactlyInAnyOrderElementsOf(documented));
    }

    /** Its supervisor may start a removed node again. It must not count as a member then. */
    private static void staysOutOnceRemoved(NodeProcess member, NodeProcess removed) throws IOException {
        member.run("cluster", "remove", "3");
        removed.start();

        Awaitility.await("the removed node ends").atMost(LIMIT).until(() -> !removed.isRunning());
        assertThat(removed.log()).content().contains("the node has stopped: node 3 was removed from the cluster");
        Awaitility.await("nobody misses it")
                .atMost(LIMIT)
                .until(() -> !said(member).contains("3 node: "));
    }

    /** Starts node 2 anew, with the coordinator that the store names. */
    private static void restart(ProcessCluster cluster, String javaOptions) throws IOException {
        NodeProcess node = cluster.node(2);
        node.stop();
        node.move(
                node.site(),
                List.of(
                        "--cluster.node-id=2",
                        "--seed-nodes=" + cluster.node(1).site().seed()));
        node.environment("_JAVA_OPTIONS", javaOptions);
        node.start();
    }

    /** The reason that {@code /healthz/ready} gives for a check. */
    private static String readiness(NodeProcess node, String check) throws IOException {
        return checks(node)
                .filter(each -> each.path("name").asText().equals(check))
                .map(each -> each.path("reason").asText())
                .collect(Collectors.joining());
    }

    private static Stream<JsonNode> checks(NodeProcess node) throws IOException {
        URI web = URI.create(node.status().orElseThrow().path("webUrl").asText());
        return new ObjectMapper()
                .readTree(web.resolve("healthz/ready").toURL().openStream())
                .path("checks")
                .valueStream();
    }

    /** A node that wants to join and was given another key. */
    private static Process stranger(NodeProcess node, Path folder) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "serve",
                "--encryption-key=" + "6b".repeat(32),
                "--data.path=" + folder.resolve("stranger"),
                "--seed-nodes=" + node.site().seed()));
        arguments.addAll(Site.loopback(1).getFirst().settings());
        return Archive.agora(arguments, "")
                .redirectOutput(folder.resolve("stranger.log").toFile())
                .start();
    }

    private static void awaitWords(NodeProcess node, String words) {
        Awaitility.await("node " + node.id() + " says: " + words)
                .atMost(LIMIT)
                .until(() -> said(node), said -> said.contains(words));
    }

    /** A line for each trouble: node, kind, reason. */
    private static String said(NodeProcess node) throws AdminException {
        return node.ask("x:Cluster/get", FRESH)
                .path("troubles")
                .valueStream()
                .map(trouble -> trouble.path("node").asText() + " "
                        + trouble.path("kind").asText() + ": "
                        + trouble.path("reason").asText() + "\n")
                .collect(Collectors.joining());
    }
}
