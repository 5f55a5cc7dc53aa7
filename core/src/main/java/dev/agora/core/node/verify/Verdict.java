package dev.agora.core.node.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.NodeId;
import dev.agora.core.wire.jmap.call.Json;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Compares the reports of the replicas. A table of a replica differs unless more than half of the checked replicas have its digest. Stateless. */
final class Verdict {
    private static final String SAME = "same";
    private static final String DIFFERENT = "different";
    private static final String UNCHECKED = "unchecked";

    private Verdict() {}

    /** The answer of {@code x:Cluster/verify}: the entry, the worst state of a replica, and each report with its node, state and differing tables. */
    static JsonNode of(long entry, SortedMap<NodeId, JsonNode> reports) {
        List<JsonNode> digests = reports.values().stream()
                .filter(report -> report.has("digests"))
                .map(report -> report.path("digests"))
                .toList();
        ArrayNode replicas = Json.array();
        reports.forEach((node, report) -> replicas.add(replica(node, report, digests)));
        String agreed = digests.size() == reports.size() ? SAME : UNCHECKED;
        return Json.object()
                .put("entry", entry)
                .put("state", replicas.findValuesAsText("state").contains(DIFFERENT) ? DIFFERENT : agreed)
                .set("replicas", replicas);
    }

    private static ObjectNode replica(NodeId node, JsonNode report, List<JsonNode> digests) {
        ObjectNode replica = Json.object().put("node", node.value()).put("state", UNCHECKED);
        if (report.has("digests")) {
            List<String> tables = differing(report.path("digests"), digests);
            boolean isSame = tables.isEmpty() && report.path("badBlobs").asLong() == 0;
            replica.put("state", isSame ? SAME : DIFFERENT);
            replica.set("differingTables", Json.array(tables, Function.identity()));
        }
        report.properties().forEach(field -> replica.set(field.getKey(), field.getValue()));
        return replica;
    }

    private static List<String> differing(JsonNode own, List<JsonNode> digests) {
        SortedSet<String> tables = new TreeSet<>();
        digests.forEach(digest -> digest.fieldNames().forEachRemaining(tables::add));
        return tables.stream()
                .filter(table -> !hasMajority(table, own, digests))
                .toList();
    }

    private static boolean hasMajority(String table, JsonNode own, List<JsonNode> digests) {
        long alike = digests.stream()
                .filter(other ->
                        other.path(table).asText().equals(own.path(table).asText()))
                .count();
        return alike > digests.size() / 2;
    }
}
