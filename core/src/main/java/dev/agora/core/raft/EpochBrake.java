package dev.agora.core.raft;

import dev.agora.core.membership.MembershipView;
import dev.agora.core.raft.recovery.Resolution;
import dev.agora.core.raft.recovery.Standing;
import java.util.Optional;

/** Holds back a new epoch while newer data may still turn up. Confined to the raft lane. */
final class EpochBrake {
    /** Beats for which nothing but a new epoch must help before one is begun: a disk may be mounted late. {@link Standings} must forget an old answer sooner. */
    static final int BEATS = 5;

    private final Standings standings;
    private final FormationDriver formation;
    private int beats;

    EpochBrake(Standings standings, FormationDriver formation) {
        this.standings = standings;
        this.formation = formation;
    }

    /** Notes what a heartbeat has decided. */
    void count(Resolution resolution) {
        beats = resolution instanceof Resolution.BeginEpoch ? beats + 1 : 0;
    }

    boolean isCounting() {
        return beats > 0;
    }

    /** What an epoch that is wanted for {@code reason} waits for; empty when it may begin. One that {@code isChosen} by an operator waits for no node. */
    Optional<String> obstacle(MembershipView view, String reason, boolean isChosen) {
        Standing self = standings.own();
        // A copy of the directory may be from before the cluster grew.
        Optional<String> unmet = standings
                .silentAhead(view)
                .map(node -> "node " + node)
                .or(() -> self.voters().size() > 1 || self.stage().isLed() ? Optional.empty() : formation.unmet(view));
        if (unmet.isPresent() && !isChosen) {
            beats = 0;
            return Optional.of("waits for " + unmet.get()
                    + ", which may have newer data; go on without it by 'agora cluster recover'");
        }
        return beats < BEATS || standings.isFirstAnswerDue()
                ? Optional.of("goes on from its own data in " + Math.max(1, BEATS - beats) + " heartbeats: " + reason)
                : Optional.empty();
    }
}
