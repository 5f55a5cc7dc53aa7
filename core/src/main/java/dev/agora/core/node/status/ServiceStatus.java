package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.readiness.Hindrance;
import dev.agora.core.raft.readiness.Readiness;
import dev.agora.core.runtime.WallClock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Builds three fields of {@code cluster status --json}: {@code mail} (whether mail is accepted, since when, why not),
 * {@code reads} (whether they are up to date) and {@code quorum} (voters live, needed, and to spare). Safe for all
 * threads.
 *
 * @param servesWhenIsolated whether mail is read while the cluster is out of reach
 */
public record ServiceStatus(WallClock clock, boolean servesWhenIsolated) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    void write(ObjectNode status, Readiness readiness, List<NodeId> voters, MembershipView view) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        status.put("time", now.toString());
        ObjectNode mail = status.putObject("mail");
        mail.put("taken", readiness.isReady());
        mail.put("since", now.minus(readiness.age()).toString());
        ArrayNode causes = mail.putArray("causes");
        for (Hindrance hindrance : readiness.hindrances()) {
            causes.addObject()
                    .put("kind", hindrance.kind().word())
                    .put("reason", hindrance.reason())
                    .put("since", now.minus(hindrance.age()).toString());
        }
        status.put("reads", reads(readiness));
        status.set("quorum", quorum(voters, view));
    }

    private String reads(Readiness readiness) {
        if (readiness.isolation().isEmpty()) {
            return "up to date";
        }
        return servesWhenIsolated ? "may be old" : "refused";
    }

    private static ObjectNode quorum(List<NodeId> voters, MembershipView view) {
        long live = view.members().stream()
                .filter(member -> member.state() == MemberState.ALIVE && voters.contains(member.id()))
                .filter(member -> member.metadata().replica() != ReplicaKind.NONE)
                .count();
        int needed = voters.size() / 2 + 1;
        return JSON.objectNode()
                .put("live", live)
                .put("needed", voters.isEmpty() ? 0 : needed)
                .put("spare", voters.isEmpty() ? 0 : Math.max(0, live - needed));
    }
}
