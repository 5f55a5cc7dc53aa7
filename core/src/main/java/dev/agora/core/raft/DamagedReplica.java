package dev.agora.core.raft;

import dev.agora.core.model.ClusterId;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.recovery.Resolution;
import dev.agora.core.raft.recovery.Resolver;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.runtime.Ticker;
import java.util.List;
import java.util.Optional;

/**
 * Decides what becomes of a replica whose state cannot be read any more: it is given up for a copy of the others'. One that is open shows what it can until they
 * can spare it; only answers to questions count that were asked since the damage was known here, so two damaged nodes never count on each other. One that is
 * closed is spared as soon as there is a leader, and the cluster never goes on from it. Confined to the raft lane.
 */
final class DamagedReplica {
    private final LogApplier applier;
    private final Replica replica;
    private final Standings standings;
    private final Ticker ticker;
    private boolean isKnown;
    private long knownNanos;

    DamagedReplica(LogApplier applier, Replica replica, Standings standings, Ticker ticker) {
        this.applier = applier;
        this.replica = replica;
        this.standings = standings;
        this.ticker = ticker;
    }

    /** What to do; empty when nothing is damaged, or the replica has to stay as it is. */
    Optional<Resolution> resolution() {
        return damage().flatMap(this::resolution);
    }

    /**
     * Why the cluster must not go on from this replica yet. The others would set their sound data aside, and a damaged store cannot be copied to them.
     * Empty when no other node has sound data.
     */
    Optional<String> objectionToEpoch() {
        if (!hasSoundPeer()) {
            return Optional.empty();
        }
        return unfitness()
                .or(replica::prepareEpoch)
                .or(() -> Optional.of("reads its whole store before the cluster goes on from it")
                        .filter(_ -> applier.isCheckDue()))
                .or(this::unfitness); // The check may have ended meanwhile.
    }

    /** That this replica is damaged while another one is not, with the remedies. */
    Optional<String> unfitness() {
        return applier.damage()
                .filter(_ -> hasSoundPeer())
                .map(damage ->
                        "has a damaged store, so the cluster does not go on from it; if it is a copy, copy it again, or choose another node by 'agora cluster recover': "
                                + damage);
    }

    private boolean hasSoundPeer() {
        Optional<ClusterId> own = replica.standing().cluster();
        return standings.recent().stream()
                .filter(heard -> !heard.isDamaged())
                .map(Resolver.Heard::standing)
                .anyMatch(
                        other -> other.cluster().equals(own) && !other.voters().isEmpty());
    }

    /** What is damaged now. To be asked at each beat: an error of the disk may pass and come again, and earlier answers do not count then. */
    Optional<String> damage() {
        Optional<String> damage = applier.damage();
        isKnown &= damage.isPresent();
        return damage;
    }

    private Optional<Resolution> resolution(String damage) {
        if (!isKnown) {
            isKnown = true;
            knownNanos = ticker.nanos();
        }
        Standing own = replica.standing();
        if (replica.isRunning()) {
            ClusterId cluster = own.cluster().orElseThrow();
            List<Resolver.Heard> sound = standings.soundSince(knownNanos);
            if (Resolver.isSpared(own, sound)) {
                return Optional.of(new Resolution.SetAside(cluster, damage));
            }
            Resolver.soundSuccessor(own, sound).ifPresent(replica::handOver);
            return Optional.empty();
        }
        Resolution usual = Resolver.decide(own, applier.lastApplied().index(), List.of(), standings.recent());
        String forOthers =
                "waits until the others can give it their data; where there are none, move data.path away and run 'agora restore': "
                        + damage;
        if (usual instanceof Resolution.BeginEpoch) {
            return Optional.of(new Resolution.Wait(unfitness().orElse(forOthers)));
        }
        if (usual instanceof Resolution.Wait(String reason) && own.mayVote() && hasSoundPeer()) {
            return Optional.of(new Resolution.Wait(reason + "; its own store is damaged: " + damage));
        }
        return Optional.of(usual instanceof Resolution.SetAside ? usual : new Resolution.Wait(forOthers));
    }
}
