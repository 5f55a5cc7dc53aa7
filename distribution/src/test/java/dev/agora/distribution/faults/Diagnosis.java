package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The words by which {@code agora cluster explain} must name a fault.
 *
 * @param words a regular expression, to be found in the kind of a trouble, a colon, and its reason
 * @param showsAtStart whether a node finds it as it starts. The time then counts from the last question that it could not take yet, and else from the harm.
 */
record Diagnosis(String words, boolean showsAtStart) {
    /** What must be said of a fault, in the order in which it can be known; empty where nothing is demanded. */
    static List<Diagnosis> of(String fault) {
        return switch (fault) {
            case "node-killed", "leader-killed", "minority-killed" -> atOnce("connections broke; start it again");
            case "rolling-restart" -> atOnce("it was stopped");
            case "task-holder-frozen" -> atOnce("frozen");
            case "slow-follower", "slow-leader" -> atOnce("^processor:");
            case "flapping-cut" -> atOnce("network to it is cut");
            case "large-packets-lost-follower", "large-packets-lost-leader" -> atOnce("packets to it are lost");
            case "node-cut", "node-cut-long", "halves-cut" -> atOnce("network to it is cut", "may be cut off itself");
            case "one-way-cut" -> atOnce("packets to it are lost", "its own datagrams arrive");
            case "gossip-lost-follower", "gossip-lost-leader" -> atOnce("its gossip does not");
            case "disk-full" -> atOnce("^space:.*Make room");
            case "disk-failed" -> atOnce("^store:.*Input/output");
            case "files-cleaned" -> atOnce("^store:.*removed or replaced");
            case "disk-stalled-follower", "disk-stalled-leader" -> atOnce("^(flush|disk):");
            case "clock-jump" -> atOnce("set NTP");
            case "broker-killed" -> atOnce("^coordinator: the coordinator Nats is");
            case "twin-cluster" -> atStart("^namesake:");
            case "wrong-key" -> atOnce("^key:");
            case "jar-missing" -> atStart("put its jar there");
            case "disk-wiped" -> atStart("^data:.*was empty");
            case "copy-restored", "disks-moved" -> atStart("copied");
            case "bit-flipped-in-log", "bit-flipped-in-table" -> atStart("(?i)checksum|corrupt|the log ends");

            default -> List.of();
        };
    }

    private static List<Diagnosis> atOnce(String... words) {
        return Stream.of(words).map(each -> new Diagnosis(each, false)).toList();
    }

    private static List<Diagnosis> atStart(String words) {
        return List.of(new Diagnosis(words, true));
    }

    boolean fits(JsonNode trouble) {
        return Pattern.compile(words)
                .matcher(trouble.path("kind").asText() + ": "
                        + trouble.path("reason").asText())
                .find();
    }
}
