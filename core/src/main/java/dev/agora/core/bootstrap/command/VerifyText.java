package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.model.BlobId;
import dev.agora.core.store.blob.BlobFiles;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** The answer of {@code cluster verify} in words: the verdict, a row for each replica, and the remedies. Stateless. */
final class VerifyText {
    private VerifyText() {}

    static String of(JsonNode verdict) {
        List<JsonNode> replicas = verdict.path("replicas").valueStream().toList();
        TextTable table = new TextTable("NODE", "STATE", "ROWS", "LARGE MESSAGES", "FETCHED", "BAD");
        replicas.forEach(replica -> table.row(
                replica.path("node").asText(),
                replica.path("state").asText(),
                replica.path("rows").asText("-"),
                replica.path("blobs").asText("-"),
                replica.path("fetchedBlobs").asText("-"),
                replica.path("badBlobs").asText("-")));
        String findings = replicas.stream().map(VerifyText::findings).collect(Collectors.joining());
        return headline(verdict, replicas) + "\n\n" + table.text()
                + (findings.isEmpty() ? "" : "\n" + findings + remedy(replicas));
    }

    /** Whether a verdict or a replica has that state. */
    static boolean is(JsonNode judged, String state) {
        return judged.path("state").asText().equals(state);
    }

    private static String headline(JsonNode verdict, List<JsonNode> replicas) {
        String at = " at entry " + verdict.path("entry").asText();
        if (is(verdict, "different")) {
            return "The data differs" + at + ": look at " + nodes(replicas, "different") + ".";
        }
        if (!is(verdict, "same")) {
            return "Not known whether all replicas hold the same data" + at + ": " + nodes(replicas, "unchecked")
                    + " could not be checked.";
        }
        return replicas.size() == 1
                ? "The only replica can read all its data" + at + "; there is no other to compare it with."
                : "All " + replicas.size() + " replicas hold the same data" + at + ".";
    }

    private static String nodes(List<JsonNode> replicas, String state) {
        return replicas.stream()
                .filter(replica -> is(replica, state))
                .map(replica -> "node " + replica.path("node").asText())
                .collect(Collectors.joining(", "));
    }

    private static String findings(JsonNode replica) {
        String node = "Node " + replica.path("node").asText();
        if (replica.has("problem")) {
            return node + " was not checked: " + replica.path("problem").asText()
                    + ". See 'agora cluster status', and verify again when the node is well.\n";
        }
        StringBuilder text = new StringBuilder();
        if (differs(replica)) {
            text.append(node + " differs in these tables: " + StatusText.list(replica.path("differingTables")) + ".\n");
        }
        if (replica.has("firstBadBlobs")) {
            text.append(node + " has bad files of large messages below its data.path; its log names all of them:\n");
            replica.path("firstBadBlobs")
                    .properties()
                    .forEach(blob -> text.append("  " + blob.getValue().asText() + "  " + file(blob.getKey()) + "\n"));
            text.append(
                    "No node gave a sound one. Start nodes that are down and verify again, or take the files from a backup.\n");
        }
        return text.toString();
    }

    private static Path file(String blob) {
        return BlobFiles.relativePath(BlobId.of(HexFormat.of().parseHex(blob)));
    }

    private static String remedy(List<JsonNode> replicas) {
        if (replicas.stream().noneMatch(VerifyText::differs)) {
            return "";
        }
        boolean isOneRight = replicas.stream().anyMatch(replica -> replica.has("digests") && !differs(replica));
        return (isOneRight
                        ? "Stop a node whose tables differ, move its data.path away, and start it with the same settings: it"
                                + " copies the data of the others. Do so with one node at a time."
                        : "No majority agrees, so it is not known which replica is right. Run 'agora backup' on each node"
                                + " before you change anything.")
                + " See docs/disks-and-recovery.md.\n";
    }

    private static boolean differs(JsonNode replica) {
        return !replica.path("differingTables").isEmpty();
    }
}
