package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.Colours;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first lines of the status: is mail taken, are notifications fast, who leads, what may fail. Pure. */
final class StatusSummary {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final DateTimeFormatter BEFORE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
    private static final String JOINING = "joining";

    private final JsonNode status;
    private final ZoneId zone;
    private final Colours colours;

    private StatusSummary(JsonNode status, ZoneId zone, Colours colours) {
        this.status = status;
        this.zone = zone;
        this.colours = colours;
    }

    /** Two or three lines; times are those of {@code zone}. */
    static String of(JsonNode status, ZoneId zone, Colours colours) {
        StatusSummary summary = new StatusSummary(status, zone, colours);
        return "Mail: " + summary.mail() + summary.unready() + summary.unreachable() + summary.otherCluster()
                + " Notifications: "
                + summary.notifications() + "\n"
                + summary.reads()
                + summary.leader() + " " + summary.quorum() + "\n";
    }

    /** Whether the node of this status takes mail. */
    static boolean takesMail(JsonNode status) {
        return status.path("mail").path("taken").asBoolean();
    }

    /** The failed checks for which the node of this status should be given no clients. */
    static List<String> failedChecks(JsonNode status) {
        return ownTroubles(status)
                .filter(trouble -> trouble.path("stopsMail").asBoolean())
                .map(trouble -> trouble.path("kind").asText())
                .toList();
    }

    private static Stream<JsonNode> ownTroubles(JsonNode status) {
        return status.path("troubles")
                .valueStream()
                .filter(trouble -> trouble.path("node").equals(status.path("node")));
    }

    /** Forbidden ports leave a node ready, since it may serve other protocols. Yet "OK" alone would mislead. */
    private String unreachable() {
        return takesMail(status)
                        && ownTroubles(status)
                                .anyMatch(
                                        trouble -> trouble.path("kind").asText().equals("listener"))
                ? " But some clients " + colours.warning("may not get in") + ", see below."
                : "";
    }

    private String unready() {
        String failed = String.join(", ", failedChecks(status));
        return failed.isEmpty() || !takesMail(status)
                ? ""
                : " But this node is " + colours.bad("not ready") + " for clients (" + failed + ").";
    }

    private String mail() {
        if (takesMail(status)) {
            return colours.good("OK") + ".";
        }
        JsonNode mail = status.path("mail");
        JsonNode causes = mail.path("causes");
        String reasons =
                causes.valueStream().map(cause -> cause.path("reason").asText()).collect(Collectors.joining("; "));
        return (isJoining()
                        ? colours.warning("not taken yet") + ", joining since "
                        : colours.bad("refused") + " since ")
                + time(mail.path("since")) + ": " + reasons + ".";
    }

    private String otherCluster() {
        String other = status.path("otherCluster").asText("");
        return other.isEmpty() ? "" : " But " + other + ".";
    }

    private String notifications() {
        JsonNode coordinator = status.path("coordinator");
        String type = coordinator.path("type").asText();
        String since = time(coordinator.path("since"));
        return switch (coordinator.path("state").asText()) {
            case "up" -> colours.good("OK") + ".";
            case "off" -> "by node calls, for no coordinator is set.";
            case "degraded" ->
                "in part by node calls, " + type + " is " + colours.warning("degraded") + " since " + since + ".";
            default -> "by node calls, " + type + " is " + colours.bad("down") + " since " + since + ".";
        };
    }

    private boolean isJoining() {
        return status.path("mail").path("causes").path(0).path("kind").asText().equals(JOINING);
    }

    private String reads() {
        if (isJoining()) {
            return ""; // Its listeners are closed.
        }
        String since = time(status.path("mail").path("since"));
        return switch (status.path("reads").asText()) {
            case "may be old" -> "Mail that is read here may be old, as of " + since + ".\n";
            case "refused" -> "Mail is not read here meanwhile (reads.when-isolated = refuse).\n";
            default -> "";
        };
    }

    private String leader() {
        JsonNode leader = status.path("leader");
        return leader.isNumber() ? "Node " + leader.asText() + " leads." : colours.bad("No node leads.");
    }

    private String quorum() {
        int voters = status.path("voters").size();
        int live = status.path("quorum").path("live").asInt();
        int needed = status.path("quorum").path("needed").asInt();
        int spare = status.path("quorum").path("spare").asInt();
        if (voters == 0) {
            return "This node is in no cluster yet.";
        }
        if (voters == 1) {
            return "There is one voter: when it fails, no mail is taken.";
        }
        String counts = live + " of " + voters + " voters live, " + needed + " are needed";
        if (live < needed || !status.path("leader").isNumber()) {
            return counts + ".";
        }
        return counts
                + switch (spare) {
                    case 0 ->
                        live > needed
                                ? ", but not all keep up, have room and have all mail: none of the others may fail."
                                : ": when one more fails, no mail is taken.";
                    case 1 -> ": one more may fail.";
                    default -> ": " + spare + " more may fail.";
                };
    }

    /** The time of day, with the date when it was not today. */
    private String time(JsonNode instant) {
        if (!instant.isTextual()) {
            return "an unknown time";
        }
        ZonedDateTime then = Instant.parse(instant.asText()).atZone(zone);
        ZonedDateTime now = Instant.parse(status.path("time").asText()).atZone(zone);
        return then.toLocalDate().equals(now.toLocalDate()) ? TODAY.format(then) : BEFORE.format(then);
    }
}
