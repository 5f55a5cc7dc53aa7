package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.Recovery;
import dev.agora.core.raft.recovery.Standing;
import java.util.Locale;

/** {@code cluster recover}: lists what each node in sight holds, and carries out an operator's choice. Needs no leader. Safe for all threads. */
record RecoveryAdmin(Recovery recovery) {
    JsonNode list(JsonNode arguments) {
        ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
        for (Standing standing : recovery.standings()) {
            ObjectNode node = nodes.addObject()
                    .put("node", standing.founder().node().value())
                    .put("cluster", standing.cluster().map(ClusterId::toString).orElse(null))
                    .put("state", standing.stage().name().toLowerCase(Locale.ROOT))
                    .put("generation", standing.generation())
                    .put("term", standing.last().term())
                    .put("index", standing.last().index());
            if (standing.contents() instanceof Standing.Counted counted) {
                node.put("accounts", counted.accounts())
                        .put("lastChange", counted.lastChange().toString());
            }
        }
        return nodes;
    }

    JsonNode choose(JsonNode arguments) throws AdminException {
        NodeId chosen = Departure.node(AdminHandler.required(arguments, "node"));
        AdminWrites.changeGroup(() -> recovery.choose(chosen));
        return JsonNodeFactory.instance.objectNode().put("node", chosen.value());
    }
}
