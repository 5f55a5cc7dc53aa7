package dev.agora.core.store.write;

import dev.agora.core.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Picks the format that the log may switch to: the highest that all nodes of a group know. Pure.
 *
 * @param reachable that format; 0 while a member has not told what it applies
 * @param behind the members that apply less than was wanted, ascending
 */
record FormatPlan(int reachable, List<NodeId> behind) {
    /** A plan for a group whose members announced these formats, the last one of those that are away; {@code wanted} is not exceeded. */
    static FormatPlan of(Collection<NodeId> group, Map<NodeId, Integer> announced, int wanted) {
        int reachable =
                group.stream().mapToInt(node -> announced.getOrDefault(node, 0)).reduce(wanted, Math::min);
        List<NodeId> behind = group.stream()
                .filter(node -> announced.getOrDefault(node, 0) < wanted)
                .sorted()
                .toList();
        return new FormatPlan(reachable, behind);
    }

    /** Why something of a later format is not to be had yet. */
    String refusal(int present) {
        String ids = behind.stream().map(NodeId::toString).collect(Collectors.joining(" and "));
        String names = behind.size() == 1 ? "node " + ids + " is" : "nodes " + ids + " are";
        return "the cluster runs format " + present
                + (behind.isEmpty()
                        ? "; it switches in a moment, try again"
                        : " until " + names + " updated, or taken out by 'agora cluster remove'");
    }
}
