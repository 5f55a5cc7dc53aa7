package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.Quorum;
import dev.agora.core.model.NodeId;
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
        Quorum quorum = Quorum.of(voters, view);
        status.putObject("quorum")
                .put("live", quorum.live())
                .put("needed", quorum.needed())
                .put("spare", Math.max(0, quorum.spare()));
    }

    private String reads(Readiness readiness) {
        if (readiness.isolation().isEmpty()) {
            return "up to date";
        }
        return servesWhenIsolated ? "may be old" : "refused";
    }
}
