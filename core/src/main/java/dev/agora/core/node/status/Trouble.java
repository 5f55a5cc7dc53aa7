package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.web.HealthCheck;
import dev.agora.core.raft.readiness.Hindrance;
import java.util.stream.Stream;

/**
 * A fault of one node.
 *
 * @param kind the name of the check that found it, or {@code node} when the node is silent
 * @param stopsMail whether the node takes no mail meanwhile, or should be given no clients
 * @param reason cause and remedy
 */
record Trouble(String kind, boolean stopsMail, String reason) {
    /** A node that does not answer. */
    static final String SILENT = "node";

    /** One that gossip holds for alive, and that has left a call unanswered. */
    static final String UNANSWERED = "answer";

    /** One that goes down again and again. */
    static final String FLAPPING = "flapping";

    static Stream<Trouble> of(HealthCheck check) {
        return check.trouble().stream().map(reason -> new Trouble(check.name(), check.isNeeded(), reason));
    }

    static Trouble of(JsonNode told) {
        return new Trouble(
                told.path("kind").asText(),
                told.path("stopsMail").asBoolean(),
                told.path("reason").asText());
    }

    ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("kind", kind)
                .put("stopsMail", stopsMail)
                .put("reason", reason);
    }

    /** Whether the status says it elsewhere: of silent nodes and coordinators in its tables, of this node's hindrances in its first line. */
    boolean isToldElsewhere(boolean isOwn) {
        return kind.equals(SILENT)
                || kind.equals("coordinator")
                || kind.equals("namesake")
                || (isOwn
                        && Stream.of(Hindrance.Kind.values()).map(Health::name).anyMatch(kind::equals));
    }
}
