package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds two fields of the status: {@code troubles} has all that is wrong on any node, and {@code warnings} a sentence for each cause that the status does not say
 * elsewhere. For one thread and one status.
 */
final class TroubleList {
    private final NodeId self;
    private final ArrayNode all = JsonNodeFactory.instance.arrayNode();
    private final Map<String, List<NodeId>> warned = new LinkedHashMap<>();

    TroubleList(NodeId self) {
        this.self = self;
    }

    void add(NodeId node, Trouble trouble) {
        if (trouble.isToldElsewhere(node.equals(self))) {
            list(node, trouble);
        } else {
            warn(node, trouble);
        }
    }

    /** Adds a trouble that is a warning whatever its kind. */
    void warn(NodeId node, Trouble trouble) {
        list(node, trouble);
        warned.computeIfAbsent(trouble.reason(), _ -> new ArrayList<>()).add(node);
    }

    private void list(NodeId node, Trouble trouble) {
        all.add(trouble.json().put("node", node.value()));
    }

    /** The troubles of one kind in a sentence; empty when there are none. */
    Optional<String> words(String kind) {
        return all.valueStream()
                .filter(trouble -> trouble.path("kind").asText().equals(kind))
                .map(trouble -> "node " + trouble.path("node").asText() + ": "
                        + trouble.path("reason").asText())
                .reduce((one, other) -> one + "; " + other);
    }

    void write(ObjectNode status) {
        status.set("troubles", all);
        ArrayNode warnings = status.putArray("warnings");
        warned.forEach((reason, nodes) -> warnings.add(subject(nodes) + reason));
    }

    private String subject(List<NodeId> nodes) {
        return nodes.equals(List.of(self))
                ? ""
                : nodes.stream().map(node -> "node " + node).collect(Collectors.joining(", ", "", ": "));
    }
}
