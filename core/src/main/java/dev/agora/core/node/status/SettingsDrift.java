package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.keys.Quantities;
import dev.agora.core.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds settings that must be the same on all nodes, and are not (ADR 138). Such a difference is no trouble of one node, and it is normal during a
 * roll-out, so only the status and {@code explain} tell it. Pure.
 */
final class SettingsDrift {
    private SettingsDrift() {}

    /** The settings of a node that must agree, by name, each in one spelling. */
    static Map<String, String> of(AgoraConfig config) {
        return Map.of(
                "lmtp.max-size", Quantities.sizeText(config.lmtp().maxSizeBytes()),
                "lmtp.over-quota", config.lmtp().refuseOverQuota() ? "refuse" : "defer",
                "raft.max-voters", Integer.toString(config.raft().maxVoters()),
                "security.scram", config.security().scram() ? "on" : "off",
                "acme.names", list(config.acme().names()),
                "push.allow", list(config.jmap().push().allow()));
    }

    private static String list(List<String> values) {
        return values.isEmpty() ? "none" : values.stream().sorted().collect(Collectors.joining(" "));
    }

    /** A sentence for each setting in which the nodes differ. A node that tells none of a name, as one of an older version, does not count. */
    static List<String> among(Map<NodeId, JsonNode> settings) {
        Map<String, Map<String, List<String>>> nodesByValue = new TreeMap<>();
        new TreeMap<>(settings)
                .forEach((node, own) -> own.forEachEntry((name, value) -> nodesByValue
                        .computeIfAbsent(name, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(value.asText(), _ -> new ArrayList<>())
                        .add("node " + node)));
        return nodesByValue.entrySet().stream()
                .filter(setting -> setting.getValue().size() > 1)
                .map(setting -> words(setting.getKey(), setting.getValue()))
                .toList();
    }

    private static String words(String name, Map<String, List<String>> nodesByValue) {
        return nodesByValue.entrySet().stream()
                .map(value -> value.getKey() + " on " + String.join(", ", value.getValue()))
                .collect(Collectors.joining("; ", name + " differs (", "): set it alike on all nodes"));
    }
}
