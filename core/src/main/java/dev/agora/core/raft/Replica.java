package dev.agora.core.raft;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.DiskProbe;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.raft.log.EpochOpening;
import dev.agora.core.raft.log.GroupPlan;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.LogInspection;
import dev.agora.core.raft.log.LogTrouble;
import dev.agora.core.raft.log.RaftMeta;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.RatisThreads;
import dev.agora.core.raft.log.ReplicaCheck;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.raft.recovery.Standing.Stage;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's replica: opened when it may be used, opened again when it has closed itself, marked while it runs. Confined to the raft lane. */
final class Replica {
    private static final Logger log = LoggerFactory.getLogger(Replica.class);
    /** Beats during which a replica is closed, or in another role than the group gave it, before it is opened again. */
    private static final int REOPEN_BEATS = 2;

    private static final int MAX_REOPEN_DOUBLINGS = 6;

    private final DataDirectory directory;
    private final boolean mayVote;
    private final LogApplier applier;
    private final RatisLog ratis;
    private final RatisGroup group;
    private final LogMark mark;
    private final Repeats handOvers = new Repeats(Duration.ofSeconds(30));

    /** The last entry of the log when it was last read from disk; null when there was no log, or it has been open since. */
    private @Nullable TermIndex lastOnDisk;

    private Optional<String> doubt;
    /** The voters as the replica named them when it was open last: one that is closed for a while is still one of them. */
    private List<Founder> lastVoters;

    /** Published to the threads that answer other nodes. */
    private volatile Optional<Standing> opening = Optional.empty();

    private boolean wasOpened;
    private boolean running;

    private int unfit;
    private int reopened;
    private Optional<String> lack = Optional.empty();

    /** What the log lacked when it was to be opened again. The check of the next start decides about it. */
    private Optional<String> loss = Optional.empty();

    Replica(DataDirectory directory, boolean mayVote, LogApplier applier, Parts parts) {
        this.directory = directory;
        this.mayVote = mayVote;
        this.applier = applier;
        this.ratis = parts.log();
        this.group = parts.group();
        this.mark = parts.mark();
        Optional<ReplicaCheck> check = parts.check();
        this.lastOnDisk = check.map(found -> found.log().last()).orElse(null);
        this.doubt = check.flatMap(ReplicaCheck::doubt);
        this.lastVoters = check.map(found -> found.log().voters()).orElse(List.of());
        doubtBrokenEpoch();
    }

    /** The log, the administration of its group, its mark, and what was found on disk at the start. */
    record Parts(RatisLog log, RatisGroup group, LogMark mark, Optional<ReplicaCheck> check) {}

    boolean isRunning() {
        return running;
    }

    /** Notes that the replica may lack entries. It is never in use then. The first reason stands: later ones may only follow from it. */
    void doubts(String reason) {
        if (doubt.isEmpty()) {
            log.warn("the replica in {} may lack entries that it acknowledged: {}", directory.path(), reason);
            doubt = Optional.of(reason);
        }
    }

    private void doubtBrokenEpoch() {
        Identity identity = directory.identity();
        if (doubt.isEmpty() && identity.replica().isPresent() && applier.epoch() > identity.epoch()) {
            doubts("its state was made ready for a new epoch, which did not begin");
        }
    }

    /** Why it is in doubt; empty when it is sound. */
    Optional<String> doubt() {
        return doubt;
    }

    /** The reason for which the replica is given up, after the doubt or damage that led to it. */
    String withFlaw(String reason) {
        return doubt.or(applier::damage)
                .filter(flaw -> !flaw.equals(reason))
                .map(flaw -> flaw + "; " + reason)
                .orElse(reason);
    }

    /** Index of the last entry that it can show. */
    long lastIndex() {
        return Math.max(
                lastOnDisk == null ? 0 : lastOnDisk.getIndex(),
                applier.lastApplied().index());
    }

    /** What this node says of its replica. */
    Standing standing() {
        Identity identity = directory.identity();
        Optional<ClusterId> cluster = identity.replica().map(ClusterEpoch::cluster);
        RaftServer.Division division = running ? ratis.division() : null;
        return new Standing(
                identity.founder(),
                mayVote,
                cluster,
                identity.epoch(),
                cluster.isEmpty() ? Stage.EMPTY : stage(division),
                last(division),
                voters(division),
                applier.contents());
    }

    /** The same while {@link #open} holds the lane, which takes long with a long log; else empty. Safe for all threads. */
    Optional<Standing> opening() {
        return opening;
    }

    /** Whether {@link #standing} names the end of the log. Of a closed log that cannot be read it names only what was applied. */
    boolean knowsItsEnd() {
        RaftServer.Division division = running ? ratis.division() : null;
        if (directory.identity().replica().isEmpty()
                || (division != null && division.getInfo().isAlive())) {
            return true;
        }
        TermIndex read = lastOfClosedLog();
        return read != null
                && (doubt.isPresent() || read.getIndex() >= mark.now().index());
    }

    private Stage stage(RaftServer.@Nullable Division division) {
        if (doubt.isPresent()) {
            return Stage.DOUBT;
        }
        if (!running) {
            return applier.damage().isPresent() ? Stage.DOUBT : Stage.CLOSED;
        }
        if (division == null || !division.getInfo().isAlive()) {
            return Stage.LEADERLESS;
        }
        DivisionInfo info = division.getInfo();
        if (info.isLeader()) {
            return info.isLeaderReady() ? Stage.LEADS : Stage.LEADERLESS;
        }
        return ratis.status().leader().isEmpty() ? Stage.LEADERLESS : Stage.FOLLOWS;
    }

    private Standing.Last last(RaftServer.@Nullable Division division) {
        LogApplier.AppliedEntry applied = applier.lastApplied();
        Standing.Last shown = new Standing.Last(applied.term(), applied.index());
        TermIndex logged = division != null && division.getInfo().isAlive()
                ? division.getRaftLog().getLastEntryTermIndex()
                : lastOfClosedLog();
        if (logged == null) {
            return shown;
        }
        Standing.Last end = new Standing.Last(logged.getTerm(), logged.getIndex());
        return end.compareTo(shown) > 0 ? end : shown;
    }

    /** A replica that has closed itself has acknowledged entries that it has not applied. Without them a shorter log might be taken for the newest. */
    private @Nullable TermIndex lastOfClosedLog() {
        Optional<ClusterEpoch> replica = directory.identity().replica();
        if (lastOnDisk == null && replica.isPresent()) {
            try {
                lastOnDisk = LogInspection.of(directory.group(replica.get())).last();
            } catch (IOException failed) {
                log.debug("the closed log cannot be read", failed);
            }
        }
        return lastOnDisk;
    }

    private List<Founder> voters(RaftServer.@Nullable Division division) {
        return division != null ? group.decidingVoters(division) : lastVoters;
    }

    /** The voters after a change of the group that the running replica has begun; empty when there is none. */
    List<Founder> nextVoters() {
        RaftServer.Division division = running ? ratis.division() : null;
        return division == null || division.getRaftConf().getPreviousPeers().isEmpty()
                ? List.of()
                : group.members(division).voters();
    }

    /** Opens the replica, or an empty one that the group fills. The first try runs {@code onReading} before it reads a log. @throws IOException when it cannot be opened */
    void open(BootId boot, Runnable onReading) throws IOException {
        Identity identity = directory.identity();
        ClusterEpoch replica = new ClusterEpoch(identity.cluster().orElseThrow(), identity.epoch());
        if (!identity.replicating()) {
            mark.begins(boot); // Before the first entry, so that a directory without a mark is never taken for sound.
            group.close(replica);
            var _ = ReplicaCheck.again(directory.group(replica), -1, 0); // An earlier try may have left a torn entry.
        }
        // A new epoch has no voters yet. The others would take it for a copy that has only begun, and go on without it.
        opening = !lastVoters.isEmpty() && knowsItsEnd() ? Optional.of(standing()) : Optional.empty();
        try {
            if (!wasOpened && opening.isPresent()) {
                onReading.run();
            }
            wasOpened = true;
            group.open(replica, founders());
        } finally {
            opening = Optional.empty();
        }
        directory.change(Identity::started);
        running = true;
        lastOnDisk = null;
        log.info("replica of cluster {} runs as peer {}", replica.cluster(), PeerNames.peerId(identity.founder()));
    }

    /** Begins to make another voter the leader; once in a while at most, since each try holds up the writes. */
    void handOver(Founder successor) {
        RaftServer.Division division = ratis.division();
        if (division != null && handOvers.next() > 0) {
            var _ = group.makeRoom(
                    division,
                    PeerNames.peerId(successor)::equals,
                    "its store is damaged, and that of node " + successor.node() + " is sound");
        }
    }

    /** Gives a closed replica the state that an epoch would begin with. Returns why it cannot. */
    Optional<String> prepareEpoch() {
        try {
            if (!running) {
                new EpochOpening(directory, applier).prepare();
            }
            return Optional.empty();
        } catch (IOException | UnavailableException failed) {
            return Optional.of(
                    "cannot read its snapshot, so the cluster does not go on from it; see 'agora cluster recover': "
                            + Causes.words(failed));
        }
    }

    /** Closes the replica and makes it the only one of a new epoch; what was found at the start counts no more. @throws IOException when a disk fails */
    void beginEpoch(long epoch, Instant now) throws IOException {
        if (running) {
            group.close(directory.identity().replica().orElseThrow());
            running = false;
        }
        try {
            new EpochOpening(directory, applier).begin(epoch, now);
        } finally {
            doubtBrokenEpoch();
        }
        mark.lower(applier.lastApplied().index()); // The old log may have been longer once.
        lastOnDisk = null;
        lastVoters = List.of();
        doubt = Optional.empty();
    }

    /** Opens the replica again when it has closed itself, does not know its role or has given up an election; tells whether the beat ends with that. */
    boolean reopens() throws IOException {
        RaftServer.Division division = ratis.division();
        boolean closed = division == null || division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED;
        lastVoters = voters(division);
        lack = closed ? tampering().or(() -> DiskProbe.trouble(directory.path())) : Optional.empty();
        if (lack.isPresent()) {
            unfit = REOPEN_BEATS; // Open at once when the disk lets it.
            reopened = 0;
            group.close(directory.identity().replica().orElseThrow());
            return true;
        }
        boolean misfit = division != null && !fitsItsRole(division);
        unfit = closed || misfit ? unfit + 1 : 0;
        if (!closed && !misfit && ratis.status().leader().isPresent()) {
            reopened = 0;
        }
        if (unfit < REOPEN_BEATS << Math.min(reopened, MAX_REOPEN_DOUBLINGS)) {
            return closed;
        }
        unfit = 0;
        reopened++;
        ClusterEpoch replica = directory.identity().replica().orElseThrow();
        log.info(
                "the replica of cluster {} is opened again: {}",
                replica.cluster(),
                closed ? "it had closed itself" : "it cannot go on in its role");
        group.close(replica);
        loss = ReplicaCheck.again(
                directory.group(replica),
                mark.now().index(),
                applier.lastApplied().index());
        if (loss.isPresent()) {
            return true;
        }
        // The founders count only until the log has named voters.
        group.open(replica, mark.now().voters().in(replica.epoch()).isEmpty() ? founders() : List.of());
        lastOnDisk = null;
        return true;
    }

    /**
     * Why a replica that has failed does nothing until an operator restarts the node; empty unless somebody has changed its files. A restore may
     * still be writing, and the open store may have the last copy of some mail (ADR 136).
     */
    Optional<String> tampering() {
        Optional<LogTrouble> failed = ratis.logFailure();
        if (failed.filter(LogTrouble::isReplaced).isPresent()) {
            return Optional.of("its log was removed or replaced");
        }
        boolean hasFailed =
                failed.isPresent() || loss.isPresent() || applier.writeFailure().isPresent();
        return hasFailed && applier.isDisplaced() ? Optional.of("its store was removed or replaced") : Optional.empty();
    }

    /** Whether a leader could send it entries now. One that is in use may be closed for a while. */
    boolean isOpen() {
        RaftServer.Division division = ratis.division();
        return division != null && division.getInfo().isAlive();
    }

    private List<Founder> founders() {
        return directory.identity().founding().map(Founding::members).orElse(List.of());
    }

    /** Why the node has to start again: an error has stopped its store or harmed its log, and the disk works now. Until then clients can still read. */
    Optional<String> needsRestart() {
        return loss.or(applier::writeFailure)
                .filter(_ -> applier.damage().isEmpty()
                        && tampering().isEmpty()
                        && DiskProbe.error(directory.path()).isEmpty());
    }

    /** What keeps the closed replica from being opened again; empty when nothing does. */
    Optional<String> lack() {
        return lack;
    }

    /** Ratis makes some replicas a listener or a follower only when they open, whatever the group decides later. */
    private boolean fitsItsRole(RaftServer.Division division) {
        Founder self = directory.identity().founder();
        GroupPlan members = group.members(division);
        return switch (division.getInfo().getCurrentRole()) {
            case LISTENER -> !members.voters().contains(self);
            case FOLLOWER -> !members.listeners().contains(self);
            case CANDIDATE -> !RatisThreads.isElectionDead(division);
            case null, default -> true;
        };
    }

    /** Notes on disk how far the log is on disk, and what the others say of theirs. */
    void mark(MembershipView view) {
        RaftServer.Division division = ratis.division();
        if (!running || division == null || !division.getInfo().isAlive()) {
            return;
        }
        RaftPeerId self = division.getId();
        GroupPlan members = group.members(division);
        Map<DataId, LogMark.Seen> others = new HashMap<>();
        for (Member member : view.members()) {
            Founder founder = new Founder(member.id(), member.metadata().data());
            if (members.contains(founder) && !PeerNames.peerId(founder).equals(self)) {
                others.put(
                        founder.data(),
                        new LogMark.Seen(member.boot(), member.metadata().appliedIndex()));
            }
        }
        for (Founder founder : members.all()) {
            mark.seen(founder.data())
                    .filter(known -> !PeerNames.peerId(founder).equals(self))
                    .ifPresent(known -> others.putIfAbsent(founder.data(), known));
        }
        boolean isLogged = division.getRaftConf().getLogEntryIndex() >= 0; // Not before an epoch has elected.
        LogMark.Voters voters =
                new LogMark.Voters(directory.identity().epoch(), isLogged ? voters(division) : List.of());
        RaftLog entries = division.getRaftLog();
        // Entries that Ratis takes back count as flushed until they have left the disk.
        mark.raise(
                Math.min(entries.getFlushIndex(), entries.getNextIndex() - 1),
                view.self().boot(),
                others,
                voters);
        RaftMeta.mendMembers(division, ratis.status().appliedIndex());
    }
}
