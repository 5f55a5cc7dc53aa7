package dev.agora.core.raft;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.Membership.Registration;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.raft.log.GroupPlan;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.raft.readiness.ReadinessBoard;
import dev.agora.core.raft.reads.ServingReplica;
import dev.agora.core.raft.recovery.Resolution;
import dev.agora.core.raft.recovery.Resolver;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.raft.replication.IncomingSnapshots;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this node into a cluster and keeps it there, one heartbeat after the other: form one, or join the one in sight; use the replica on disk,
 * or what {@link Resolver} says instead; ask for a vote. Confined to the raft lane.
 */
final class NodeDriver implements Joining.Hears {
    private static final Logger log = LoggerFactory.getLogger(NodeDriver.class);
    /** Beats from one comparison with the other replicas to the next while all is well. */
    private static final int SETTLED_BEATS = 3;

    private final RaftConfig settings;
    private final DataDirectory directory;
    private final Membership membership;
    private final Lane lane;
    private final LogApplier applier;
    private final RatisLog ratis;
    private final RatisGroup group;
    private final Replica replica;
    private final Fallback fallback;
    private final Standings standings;
    private final EpochBrake brake;
    private final Joining joining;
    private final DamagedReplica damaged;
    private final Arrival arrival;
    private final ServingReplica serving;
    private final FormationDriver formation;
    private final WallClock clock;
    private final CompletableFuture<String> restart = new CompletableFuture<>();
    private final OtherReplicas replicas;
    private final Repeats openFailures = new Repeats(Duration.ofMinutes(1));
    private volatile boolean leaving; // Set by the thread that carries out the command, read by the lane.
    private volatile boolean stopping; // Set by the thread that closes the node, read by the lane.
    private volatile Registration changes = () -> {}; // Set when the node begins, ended by the thread that closes it.
    private volatile String warning = "";
    private long describedIndex;
    private int beats;
    private boolean isTakingBack;

    NodeDriver(RaftConfig settings, DataDirectory directory, Membership membership, NodeRpc rpc, Parts parts) {
        this.settings = settings;
        this.directory = directory;
        this.membership = membership;
        this.lane = parts.lane();
        this.applier = parts.applier();
        this.ratis = parts.replica().log();
        this.group = parts.replica().group();
        this.serving = parts.serving();
        Ticker ticker = parts.sources().ticker();
        this.clock = parts.sources().clock();
        this.replica = new Replica(directory, settings.replica() == ReplicaKind.VOTER, applier, parts.replica());
        this.fallback = new Fallback(directory, replica);
        this.standings = new Standings(
                replica,
                fallback,
                applier,
                parts.replica().mark(),
                directory,
                new Standings.Surroundings(rpc, lane, ticker, settings.heartbeat(), settings.rpcTimeout()));
        this.replicas = new OtherReplicas(directory);
        this.damaged = new DamagedReplica(applier, replica, standings, ticker);
        this.joining = new Joining(settings, directory, membership, rpc, lane, this);
        this.arrival = new Arrival(
                membership, parts.reads(), parts.readiness(), lane, ticker, settings.electionTimeout(), parts.copy());
        this.formation = new FormationDriver(
                directory, settings, rpc, lane, parts.sources().random(), this::founds);
        this.brake = new EpochBrake(standings, formation);
    }

    /** The lane, the state that the log builds, the replica's parts, a copy that comes, confirmed reads, a front end's replica, where readiness is told, and what time and randomness come from. */
    record Parts(
            Lane lane,
            LogApplier applier,
            Replica.Parts replica,
            IncomingSnapshots copy,
            ReplicatedLog reads,
            ServingReplica serving,
            ReadinessBoard readiness,
            Sources sources) {}

    void serve() {
        if (settings.replica() != ReplicaKind.NONE) {
            standings.serve();
        }
        if (settings.replica() == ReplicaKind.VOTER) {
            formation.serve();
            changes = membership.listen(event -> lane.execute(this::look));
        }
    }

    /** Looks whether a change of membership lets an empty node form a cluster before the next heartbeat. */
    private void look() {
        Identity identity = directory.identity();
        MembershipView view = membership.view();
        if (identity.cluster().isEmpty() && !stopping && replicas.in(view).isEmpty()) {
            formation.look(view);
        }
    }

    /** What an operator has to decide; empty when nothing. Safe for all threads. */
    String warning() {
        return warning;
    }

    /** See {@link RaftNode#restart()}. */
    CompletableFuture<String> restart() {
        return restart;
    }

    /** The part that asks the cluster to take this node in. */
    Joining joining() {
        return joining;
    }

    /** From now on this node does not ask to join, because it leaves. */
    void leaves(boolean now) {
        leaving = now;
    }

    /** The node closes: what breaks from now on breaks for that. */
    void stops() {
        stopping = true;
        changes.close();
    }

    /** Notes how far the log is when the node closes; called once the lane has ended. */
    void markLast() {
        replica.mark(membership.view());
    }

    void beat() {
        lane.requireOwner();
        if (settings.replica() == ReplicaKind.NONE) {
            Optional<ClusterId> shown = serving.cluster();
            if (shown.isPresent()
                    && !shown.equals(membership.view().self().metadata().cluster())) {
                membership.describe(metadata -> metadata.withCluster(shown.get()));
            }
            arrival.frontEnd(serving.refusal());
            serving.replacement().ifPresent(restart::complete);
            return;
        }
        replica.needsRestart().ifPresent(restart::complete);
        if (restart.isDone() || isTakingBack) {
            return;
        }
        describe();
        MembershipView view = membership.view();
        directory.identity().cluster().ifPresent(cluster -> OtherReplicas.publish(cluster, view));
        fallback.update(standings.recent());
        Optional<Resolution> ofFallback = fallback.resolution(standings.recent());
        if (ofFallback.isPresent() || directory.identity().replica().isEmpty()) {
            standings.ask(view, () -> {});
            brake.count(ofFallback.orElseGet(Resolution.Use::new));
            ofFallback.ifPresentOrElse(this::carryOut, () -> joinOrForm(view));
            return;
        }
        boolean isSettled = replica.isRunning()
                && !brake.isCounting()
                && ratis.status().leader().isPresent()
                && damaged.damage().isEmpty()
                && ratis.divergence().isEmpty();
        if (!isSettled) {
            standings.ask(view, this::heard);
        } else if (beats++ % SETTLED_BEATS == 0) {
            standings.refresh(view, this::heard);
        } else {
            keep(view).ifPresent(this::waits);
            return;
        }
        decide(view, true);
    }

    /** An answer spares the node that starts a heartbeat of waiting. A fork must not wait either. */
    private void heard() {
        boolean isUrgent = !replica.isRunning() || standings.recent().stream().anyMatch(Resolver.Heard::isForked);
        if (isUrgent && !stopping && !restart.isDone()) {
            decide(membership.view(), false);
        }
    }

    private void decide(MembershipView view, boolean isBeat) {
        List<Resolver.Heard> others = standings.recent();
        Resolution resolution = replica.tampering()
                .<Resolution>map(Resolution.Wait::new)
                .or(() -> ratis.divergence().map(this::withoutReplica))
                .or(damaged::resolution)
                .orElseGet(() -> fallback.chosenOr(
                        Resolver.decide(
                                replica.standing(), applier.lastApplied().index(), replica.nextVoters(), others),
                        others));
        if (isBeat) {
            brake.count(resolution);
        }
        carryOut(resolution);
        if (restart.isDone()) {
            return; // The node closes: a replica that is opened now would be left half open.
        }
        boolean isUsed = resolution instanceof Resolution.Use || resolution instanceof Resolution.TwoClusters;
        if (replica.isRunning() || (isUsed && !standings.holdsBackLoneVoter() && open())) {
            keep(view)
                    .filter(_ -> !(resolution instanceof Resolution.BeginEpoch))
                    .ifPresent(this::waits);
        }
        if (isUsed && !leaving && replica.isRunning()) {
            // A voter that was taken out while it was away still finds itself in its log, and no leader tells it.
            standings
                    .leaderWithoutThis()
                    .ifPresent(leader -> joining.ask(
                            leader, replica.isOpen(), applier.lastApplied().index()));
        }
    }

    private void carryOut(Resolution resolution) {
        switch (resolution) {
            case Resolution.Use _ -> warning = "";
            case Resolution.Wait(String reason) -> abstains(reason);
            case Resolution.SetAside(ClusterId cluster, String reason) -> setAside(cluster, replica.withFlaw(reason));
            case Resolution.BeginEpoch(long epoch, String reason) -> beginEpoch(epoch, reason);
            case Resolution.TwoClusters(Standing other) -> tellOfTwoClusters(other);
        }
    }

    private Resolution withoutReplica(String reason) {
        return new Resolution.SetAside(directory.identity().cluster().orElseThrow(), reason);
    }

    private boolean open() {
        Identity identity = directory.identity();
        try {
            replica.open(membership.view().self().boot(), () -> waits("opens its replica and reads its log"));
        } catch (IOException failure) {
            waits(notOpened(failure));
            return false;
        }
        identity.cluster().ifPresent(cluster -> membership.describe(metadata -> metadata.withCluster(cluster)));
        return true;
    }

    /** Logs that the replica did not open; returns what the node waits for. */
    private String notOpened(IOException failure) {
        if (!stopping && openFailures.next() > 0) {
            log.error(
                    "the replica does not open, it is tried again; when its files are damaged, move {} away and restart: the node"
                            + " then copies the others' data, and a lone one is ready for 'agora restore'",
                    directory.path(),
                    failure);
        }
        return "waits for its replica, which does not open: " + Causes.words(failure);
    }

    private void abstains(String reason) {
        if (!replica.isRunning() || fallback.standing().isPresent()) {
            String wait = standings.isFirstAnswerDue() ? "compares its replica with those of the other nodes" : reason;
            waits(wait + replica.doubt().map(" (in doubt: %s)"::formatted).orElse(""));
        }
    }

    /**
     * The old replica stays as it is until the next start moves it. It is not closed here but with the node, which starts again at once: closing waits for the
     * replica's own threads, and one that has just failed may wait for it.
     */
    private void setAside(ClusterId cluster, String reason) {
        Instant now = clock.instant();
        if (damaged.damage().isEmpty()) {
            fallback.keep(SetAside.folder(now), standings.recent());
        }
        try {
            SetAside.order(directory.path(), cluster, reason, () -> now);
        } catch (IOException failure) {
            waits("cannot set its replica aside (" + reason + "), it is tried again: " + Causes.words(failure));
            return;
        }
        arrival.outside();
        waits("starts again with an empty replica: " + reason);
        restart.complete(reason);
    }

    private void beginEpoch(long epoch, String reason) {
        if (standings.own().stage().isLed() && warning.isEmpty()) {
            warning = reason + "; both take mail until this node has checked its store and begun a new epoch";
            log.warn("{}", warning);
        }
        Optional<String> obstacle = brake.obstacle(membership.view(), reason, fallback.isChosen());
        if (fallback.standing().isPresent()) {
            obstacle.ifPresentOrElse(this::waits, () -> takeBack(OptionalLong.empty(), reason));
            return;
        }
        Supplier<Optional<String>> ofStore = fallback.isChosen() ? damaged::unfitness : damaged::objectionToEpoch;
        obstacle.or(ofStore).ifPresentOrElse(this::waits, () -> {
            log.warn("the cluster goes on from the data of this node: {}", reason);
            beginEpoch(standings.aboveSuccessors(epoch));
        });
    }

    /** The node starts again a heartbeat later, so that an operator gets the answer. */
    private boolean takeBack(OptionalLong chosenEpoch, String reason) {
        try {
            fallback.orderBack(chosenEpoch, reason, clock);
        } catch (IOException failure) {
            waits("cannot take back the replica that it has set aside: " + Causes.words(failure));
            return false;
        }
        isTakingBack = true;
        var _ = lane.after(settings.heartbeat(), () -> restart.complete(reason));
        return true;
    }

    /** Why an operator cannot choose this replica now. */
    Optional<String> unfitness() {
        return damaged.unfitness().or(() -> standings.unanswered(membership.view()));
    }

    /** Goes on from this replica alone. Returns whether that was possible; the reason is logged. */
    boolean beginEpoch(long epoch) {
        lane.requireOwner();
        if (fallback.standing().isPresent()) {
            return takeBack(OptionalLong.of(epoch), "an operator chose it");
        }
        try {
            replica.beginEpoch(epoch, clock.instant());
        } catch (IOException | RuntimeException failure) {
            log.error("a new epoch cannot begin from {}, it is tried again", directory.path(), failure);
            return false;
        }
        return open();
    }

    /** What the nodes say of their replicas. */
    Standings standings() {
        lane.requireOwner();
        return standings;
    }

    /** Gives up this node's replica for another cluster's, because an operator chose that one. */
    void yieldTo(ClusterId cluster) {
        lane.requireOwner();
        setAside(cluster, "an operator chose cluster " + cluster);
    }

    private void tellOfTwoClusters(Standing other) {
        String both = "two clusters have the same key: " + replica.standing().inWords() + "; " + other.inWords();
        if (warning.isEmpty()) {
            log.error("{}. Choose one by 'agora cluster recover'; the other's mail is imported into it", both);
        }
        warning = both + "; choose one by 'agora cluster recover'";
    }

    private void joinOrForm(MembershipView view) {
        List<Member> others = replicas.in(view);
        if (directory.identity().founding().isPresent()) {
            open(); // A founder that was killed before its replica was there.
        } else if (!others.isEmpty()) {
            directory.loss().noReplica(directory.identity().cluster().isPresent());
            Member asked = replicas.next(others);
            asked.metadata().cluster().ifPresent(cluster -> OtherReplicas.publish(cluster, view));
            joining.prepareAndAsk(asked.id());
        } else if (directory.identity().cluster().isPresent()) {
            waits("waits for a member of cluster "
                    + directory.identity().cluster().get()
                    + "; if none has data any more, see 'aside/' in docs/disks-and-recovery.md");
        } else if (settings.replica() == ReplicaKind.VOTER) {
            formation.beat(view).ifPresent(this::waits);
        } else {
            waits("waits for a cluster to replicate");
        }
    }

    /** Looks after the replica in use; returns why this node takes no part, an empty text when it does, and nothing when that is not known. */
    private Optional<String> keep(MembershipView view) {
        try {
            if (replica.reopens()) {
                arrival.outside();
                return Optional.of(replica.lack()
                        .map(lack -> "waits with a closed replica: " + lack)
                        .orElse("waits for its replica to be open again"));
            }
        } catch (IOException failure) {
            arrival.outside();
            return Optional.of(notOpened(failure));
        }
        RaftServer.Division division = ratis.division();
        if (division == null) {
            return Optional.empty();
        }
        replica.mark(view);
        Founder self = directory.identity().founder();
        GroupPlan members = group.members(division);
        boolean wantsVote = settings.replica() == ReplicaKind.VOTER && members.hasRoomFor(self, settings.maxVoters());
        Optional<NodeId> leader = ratis.status().leader();
        boolean isDropped = leader.isEmpty()
                && members.voters().contains(self)
                && standings.leaderWithoutThis().isPresent();
        boolean isMember = members.contains(self) && !isDropped;
        if (isMember) {
            arrival.member();
        } else {
            arrival.outside();
        }
        if (isMember && leader.isEmpty()) {
            return Optional.of(
                    "waits for a leader among nodes " + ratis.status().voters());
        }
        if (isMember && !wantsVote) {
            return Optional.of("");
        }
        List<Member> others = replicas.in(view);
        if (!leaving && (leader.isPresent() || !others.isEmpty())) {
            joining.ask(
                    leader.orElseGet(() -> replicas.next(others).id()),
                    replica.isOpen(),
                    applier.lastApplied().index());
        }
        return Optional.empty();
    }

    /** Tells gossip how far the store is, also while the replica is closed. */
    private void describe() {
        long applied = applier.lastApplied().index();
        if (applied != describedIndex) {
            describedIndex = applied;
            boolean isEmpty = applier.contents().isEmpty();
            membership.describe(metadata -> metadata.withAppliedIndex(applied).withoutAccounts(isEmpty));
        }
    }

    @Override
    public void founds(Founding founding) {
        Identity identity = directory.identity();
        if (identity.cluster().isEmpty() && founding.includes(identity.founder())) {
            directory.change(empty -> empty.founded(founding));
            OtherReplicas.publish(founding.cluster(), membership.view());
            open();
        }
    }

    @Override
    public void starts(ClusterEpoch replicated, NodeId says) {
        Identity identity = directory.identity();
        boolean isOurs =
                identity.cluster().isEmpty() || identity.cluster().get().equals(replicated.cluster());
        if (identity.replica().isEmpty() && isOurs) {
            log.info("joins cluster {}, as node {} says", replicated.cluster(), says);
            directory.change(empty -> empty.joined(replicated));
            OtherReplicas.publish(replicated.cluster(), membership.view());
            open();
        }
    }

    @Override
    public void waits(String reason) {
        if (!reason.isEmpty()) {
            arrival.waits(reason);
        }
    }
}
