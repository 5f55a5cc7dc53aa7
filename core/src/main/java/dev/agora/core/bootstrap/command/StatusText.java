package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.TextTable;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The status of a cluster in words. Pure. */
final class StatusText {
    /** Ends words that gossip cut. */
    private static final String CUT = "\u2026";

    private static final int NAME_COLUMNS = 13;

    private StatusText() {}

    static String of(JsonNode status, ZoneId zone, Colours colours) {
        JsonNode coordinator = status.path("coordinator");
        JsonNode feeds = status.path("feeds");
        String text = StatusSummary.of(status, zone, colours) + "\n"
                + line(
                        "node",
                        status.path("node").asText() + ", "
                                + (status.has("servedBy")
                                        ? "front end, served by node "
                                                + status.path("servedBy").asText()
                                        : status.path("role").asText()))
                + line("cluster", shown(status.path("cluster")))
                + line(
                        "log",
                        "term " + status.path("term").asText() + ", entry "
                                + status.path("appliedIndex").asText())
                + line("voters", list(status.path("voters")))
                + (status.path("listeners").isEmpty() ? "" : line("without vote", list(status.path("listeners"))))
                + versions(status.path("members"))
                + line("coordinator", coordinator(coordinator, colours))
                + (coordinator.hasNonNull("remark")
                        ? line("remark", coordinator.path("remark").asText())
                        : "")
                + line(
                        "changes",
                        feeds.path("logFirst").asText("0") + " heard first by the log, "
                                + feeds.path("busFirst").asText("0") + " first by notification")
                + line(
                        "ports",
                        status.path("ports").properties().stream()
                                .map(port ->
                                        port.getKey() + " " + port.getValue().asText())
                                .collect(Collectors.joining(", ")));
        return text + warnings(status.path("warnings"), colours) + "\n" + members(status.path("members"), colours)
                + peers(status.path("peers"));
    }

    /** How far an upgrade is; nothing while all members have one version. */
    private static String versions(JsonNode members) {
        Map<String, String> nodes = new LinkedHashMap<>();
        members.forEach(member -> nodes.merge(
                member.path("version").asText(), member.path("id").asText(), (before, one) -> before + ", " + one));
        String words = nodes.entrySet().stream()
                .map(version -> version.getKey() + " on node " + version.getValue())
                .collect(Collectors.joining("; "));
        return nodes.size() > 1 ? line("versions", words) : "";
    }

    /** What an operator should mend. */
    private static String warnings(JsonNode warnings, Colours colours) {
        return warnings.valueStream()
                .map(warning -> line(colours.warning("WARNING"), warning.asText()))
                .collect(Collectors.joining());
    }

    /** The members, and below them why a coordinator is not up, each reason once: it is a sentence, too long for a column. */
    private static String members(JsonNode members, Colours colours) {
        TextTable table = new TextTable("MEMBER", "STATE", "ADDRESS", "COORDINATOR", "APPLIED");
        Map<String, String> reasons = new LinkedHashMap<>();
        for (JsonNode member : members) {
            String id = member.path("id").asText();
            table.row(
                    id,
                    colours.state(member.path("state").asText()),
                    member.path("rpc").asText(),
                    member.path("coordinator").asText(),
                    member.path("appliedIndex").asText("no data"));
            String reason = member.path("coordinatorReason").asText();
            if (reason.endsWith(CUT)) {
                reason += " ('agora cluster status' on node " + id + " has the rest)";
            }
            if (!reason.isEmpty()) {
                reasons.merge(reason, "node " + id, (before, one) -> before + ", " + one);
            }
        }
        String below = reasons.entrySet().stream()
                .map(reason -> "coordinator of " + reason.getValue() + ": " + reason.getKey() + "\n")
                .collect(Collectors.joining());
        return below.isEmpty() ? table.text() : table.text() + "\n" + below;
    }

    /** How this node hears each other one on the bus: what was counted since its start, and a line each. */
    private static String peers(JsonNode peers) {
        if (peers.isEmpty()) {
            return "";
        }
        TextTable table = new TextTable("PEER", "LAG", "REPAIRED", "RESYNCS", "DUPLICATES", "FORGED", "ROUND TRIP");
        for (JsonNode peer : peers) {
            table.row(
                    peer.path("id").asText(),
                    peer.path("lag").asText(),
                    peer.path("repaired").asText(),
                    peer.path("resyncs").asText(),
                    peer.path("duplicates").asText(),
                    peer.path("forged").asText(),
                    roundTrip(peer.path("roundTripMicros")));
        }
        String lines = peers.valueStream()
                .map(peer -> peer.path("words").asText() + "\n")
                .collect(Collectors.joining());
        return "\n" + table.text() + "\n" + lines;
    }

    private static String roundTrip(JsonNode micros) {
        return micros.isNumber() ? String.format(Locale.ROOT, "%.1f ms", micros.asLong() / 1000.0) : "unknown";
    }

    private static String coordinator(JsonNode coordinator, Colours colours) {
        return coordinator.path("type").asText() + " "
                + colours.state(coordinator.path("state").asText());
    }

    private static String line(String name, String value) {
        return (name + " ".repeat(NAME_COLUMNS - Colours.width(name)) + value).stripTrailing() + "\n";
    }

    private static String shown(JsonNode value) {
        return value.isNull() || value.asText().isEmpty() ? "none" : value.asText();
    }

    /** A line for each warning in the answer to a change. */
    static String notes(JsonNode result) {
        return result.path("warnings")
                .valueStream()
                .map(warning -> "note: " + warning.asText() + "\n")
                .collect(Collectors.joining());
    }

    /** The texts of an array, parted by commas; "none" for an empty one. */
    static String list(JsonNode values) {
        String text = values.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }
}
