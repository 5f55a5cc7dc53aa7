package dev.agora.core.raft;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.log.GroupPlan;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wireformat.raft.JoinAnswer;
import dev.agora.core.wireformat.raft.JoinRequest;
import dev.agora.core.wireformat.raft.RemoveRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's side of membership of the group: answers those who ask to join and changes one member at a time. Confined to the raft lane.
 */
final class GroupKeeper {
    static final String JOIN = "raft-join";
    static final String REMOVE = "raft-remove";
    static final String NO_LEADER = "the cluster has no leader yet";

    private static final Logger log = LoggerFactory.getLogger(GroupKeeper.class);

    /** Ratis 3.3.0 never catches a new member up that is added again while its sender of the failed attempt still ends. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    private final DataDirectory directory;
    private final RaftConfig settings;
    private final Membership membership;
    private final Lane lane;
    private final LaneAnswers answers;
    private final RatisLog ratis;
    private final RatisGroup group;
    private final Ticker ticker;
    private final DeadVoters dead;
    private final Attendance attendance;
    /** Completed by the thread that starts the node. Until then nobody joins or leaves. */
    private final CompletableFuture<Removals> removals = new CompletableFuture<>();

    /** Set by the thread that starts the node, read by the lane. */
    private volatile Function<NodeId, Optional<String>> needOfData = _ -> Optional.empty();

    /** The group that is being made; null while no change is under way. */
    private @Nullable GroupPlan aim;

    GroupKeeper(
            DataDirectory directory,
            RaftConfig settings,
            Membership membership,
            Lane lane,
            RatisLog ratis,
            RatisGroup group,
            Ticker ticker) {
        this.directory = directory;
        this.settings = settings;
        this.membership = membership;
        this.lane = lane;
        this.answers = new LaneAnswers(lane);
        this.ratis = ratis;
        this.group = group;
        this.ticker = ticker;
        this.dead = new DeadVoters(settings.deadVoterTimeout());
        this.attendance = new Attendance(
                directory.identity().node(),
                membership,
                ratis,
                group,
                settings.electionTimeout(),
                node -> needOfData.apply(node));
    }

    /** Safe for all threads. */
    void keepRemovalsIn(Removals kept) {
        removals.complete(kept);
    }

    /** Safe for all threads. */
    void prepareRemoval(Function<NodeId, Optional<String>> need) {
        needOfData = need;
    }

    /** One heartbeat: as leader, removes voters that have been away for too long when fewer are needed without them, and nodes that were given another part. */
    void beat() {
        RaftServer.Division division = ratis.division();
        Optional<ClusterEpoch> replica = directory.identity().replica();
        if (division == null || replica.isEmpty() || !decides(division)) {
            dead.forget();
            return;
        }
        GroupPlan present = group.members(division);
        List<NodeId> miscast = present.miscast(kinds());
        Set<NodeId> notAway = attendance.answering(division);
        notAway.addAll(miscast); // A voter that runs as a front end now may be needed for its files.
        List<Founder> overdue = dead.overdue(present.voters(), notAway, ticker.nanos());
        if (aim != null) {
            return;
        }
        for (NodeId node : miscast) {
            if (recast(replica.get(), division, present, node)) {
                break;
            }
        }
        if (overdue.isEmpty()) {
            return;
        }
        NodeId first = overdue.getFirst().node();
        present.withoutDead(overdue, attendance.live(present))
                .filter(plan -> attendance
                        .delay(division, first, plan, attendance.runs(division, first))
                        .isEmpty())
                .ifPresent(plan -> {
                    log.warn(
                            "the replicas of voters {} have not answered for raft.dead-voter-timeout ({}) and are removed one by one, so that fewer are needed; they join"
                                    + " again when they come back",
                            names(overdue),
                            settings.deadVoterTimeout());
                    change(replica.get(), present, plan);
                });
    }

    /** Takes a node out of the group; a read-only replica then asks to come in without a vote. Returns false when the others cannot do without it yet. */
    private boolean recast(ClusterEpoch replica, RaftServer.Division division, GroupPlan present, NodeId node) {
        Optional<GroupPlan> plan = present.without(node, attendance.live(present));
        if (plan.isEmpty()) {
            return false;
        }
        if (node.equals(directory.identity().node())) {
            Set<NodeId> staying = attendance.live(plan.get());
            present.miscast(kinds()).forEach(staying::remove); // Two of those would hand over to each other for ever.
            return handOver(replica, division, staying).isPresent();
        }
        if (attendance.delay(division, node, plan.get(), true).isPresent()) {
            return false;
        }
        log.info("node {} has another cluster.replica than before, and leaves the group", node);
        change(replica, present, plan.get());
        return true;
    }

    private Map<NodeId, ReplicaKind> kinds() {
        return membership.view().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .collect(
                        Collectors.toMap(Member::id, member -> member.metadata().replica()));
    }

    /** Answers {@code raft-join}; called on a handler's thread, decided on the lane. */
    JoinAnswer join(NodeId caller, JoinRequest request) {
        return answers.of(() -> answer(new Founder(caller, Records.data(request.getData())), request));
    }

    /** Answers {@code raft-remove}: an operator's wish that a node leaves the group. */
    JoinAnswer remove(NodeId caller, RemoveRequest request) {
        NodeId node = new NodeId(request.getNode());
        return answers.of(() -> removeNow(node, caller));
    }

    private JoinAnswer answer(Founder joiner, JoinRequest request) {
        Identity identity = directory.identity();
        Optional<ClusterId> cluster = identity.cluster();
        if (cluster.isEmpty()) {
            return reply(JoinAnswer.Kind.WAIT, "node " + identity.node() + " has no cluster either");
        }
        if (request.hasCluster() && !Records.cluster(request.getCluster()).equals(cluster.get())) {
            return reply(
                    JoinAnswer.Kind.REFUSED,
                    "this is cluster " + cluster.get() + ", the data directory of node " + joiner.node()
                            + " holds cluster " + Records.cluster(request.getCluster())
                            + "; correct cluster.seed-nodes, or move that directory away");
        }
        Optional<String> namesake = namesake(joiner, request);
        if (namesake.isPresent()) {
            return reply(JoinAnswer.Kind.REFUSED, namesake.get());
        }
        Optional<String> outdated = outdated(joiner);
        if (outdated.isPresent()) {
            return reply(JoinAnswer.Kind.REFUSED, outdated.get());
        }
        if (!request.getReady()
                && request.getApplied() <= 0
                && identity.founding().isPresent()
                && identity.founding().get().includes(joiner)) {
            return JoinAnswer.newBuilder()
                    .setKind(JoinAnswer.Kind.FOUND)
                    .setFounding(Records.write(identity.founding().get()))
                    .build();
        }
        RaftServer.Division division = ratis.division();
        if (division == null || !decides(division)) {
            return hint();
        }
        if (removals.join().contains(joiner.data())) {
            return removed(division, joiner.node());
        }
        if (!request.getReady()) {
            return JoinAnswer.newBuilder()
                    .setKind(JoinAnswer.Kind.START)
                    .setCluster(Records.write(cluster.get()))
                    .setEpoch(identity.epoch())
                    .build();
        }
        return admit(new ClusterEpoch(cluster.get(), identity.epoch()), division, joiner, request);
    }

    private boolean decides(RaftServer.Division division) {
        return division.getInfo().isLeaderReady() && removals.isDone();
    }

    /** Why the joiner could not apply this cluster's log; empty when it can, or has not told yet. */
    private Optional<String> outdated(Founder joiner) {
        int needed = ratis.logFormat();
        return membership
                .view()
                .member(joiner.node())
                .map(member -> member.metadata().formatVersion())
                .filter(highest -> highest < needed)
                .map(highest -> "this cluster runs log format " + needed + ", node " + joiner.node() + " applies up to "
                        + highest + ": install the version of the other nodes there");
    }

    /** Why the joiner is not the process that this node knows under its node id; empty when it is, or when none lives. */
    private Optional<String> namesake(Founder joiner, JoinRequest request) {
        return membership
                .view()
                .withOtherClusters()
                .member(joiner.node())
                .filter(member -> request.hasBoot()
                        && member.state().isLive()
                        && !Records.write(member.boot()).equals(request.getBoot()))
                .map(member -> "node id " + joiner.node() + " is borne by the live process of boot " + member.boot()
                        + " at " + member.metadata().rpc() + "; give each node its own cluster.node-id");
    }

    private JoinAnswer admit(ClusterEpoch replica, RaftServer.Division division, Founder joiner, JoinRequest request) {
        GroupPlan present = group.members(division);
        boolean caughtUp = request.getApplied() + RatisGroup.CAUGHT_UP_ENTRIES
                >= ratis.status().appliedIndex();
        GroupPlan.Applicant applicant = new GroupPlan.Applicant(joiner, !request.getReadOnly(), caughtUp);
        Set<NodeId> live = attendance.live(present);
        Set<NodeId> able = attendance.caughtUp(division);
        live.add(joiner.node());
        live.addAll(able);
        Predicate<NodeId> isAway =
                node -> settings.deadVoterTimeout().isPositive() && attendance.mayLoseSeat(division, present, node);
        present.next(applicant, live, settings.maxVoters())
                .map(plan -> present.withSameMajority(plan, isAway, live))
                .flatMap(plan -> awaitsSeat(division, present, plan, joiner)
                        ? present.next(applicant, live, present.voters().size())
                        : Optional.of(plan))
                .filter(plan -> plan.voters().size() >= present.voters().size() || plan.canCommit(able))
                .ifPresent(plan -> change(replica, present, plan));
        return present.contains(joiner)
                ? reply(JoinAnswer.Kind.MEMBER, "")
                : reply(JoinAnswer.Kind.WAIT, "node " + directory.identity().node() + " changes the group");
    }

    /** A closed replica keeps its seat until the others have its files. A further vote would only raise the majority needed, so the joiner listens meanwhile. Two joiners add a spare. */
    private boolean awaitsSeat(RaftServer.Division division, GroupPlan present, GroupPlan next, Founder joiner) {
        Map<NodeId, ReplicaKind> kinds = kinds();
        boolean isOnlyJoiner = present.listeners().stream()
                .noneMatch(other -> !other.equals(joiner) && kinds.get(other.node()) == ReplicaKind.VOTER);
        return isOnlyJoiner
                && settings.deadVoterTimeout().isPositive()
                && next.needsMoreThan(present)
                && present.voters().stream().anyMatch(voter -> attendance.hasClosedReplica(division, voter.node()));
    }

    private JoinAnswer removeNow(NodeId node, NodeId caller) {
        RaftServer.Division division = ratis.division();
        Optional<ClusterEpoch> replica = directory.identity().replica();
        if (division == null || replica.isEmpty() || !decides(division)) {
            return hint();
        }
        GroupPlan present = group.members(division);
        if (aim != null && !present.of(node).containsAll(aim.of(node))) {
            return reply(
                    JoinAnswer.Kind.WAIT, "node " + node + " is being taken in; stop it, or wait until it is a member");
        }
        if (present.of(node).isEmpty()) {
            return !isNeeded(division, node) && noteRemoval(present, node)
                    ? reply(JoinAnswer.Kind.MEMBER, "node " + node + " is not in the group")
                    : reply(JoinAnswer.Kind.WAIT, "node " + node + " is being removed");
        }
        Optional<GroupPlan> next = present.without(node, attendance.live(present));
        if (next.isEmpty()) {
            String lack = "without node " + node + " no majority of the voters would be alive and have their data";
            return present.of(node).stream().map(Founder::data).anyMatch(removals.join()::contains)
                    ? reply(JoinAnswer.Kind.WAIT, "its removal has begun and cannot be taken back, but " + lack)
                    : reply(JoinAnswer.Kind.REFUSED, lack + ": first start the voters that are down, or remove them");
        }
        if (node.equals(directory.identity().node())) {
            return reply(
                    JoinAnswer.Kind.WAIT,
                    handOver(replica.get(), division, attendance.live(next.get()))
                            .map(successor -> "leadership is handed over to node " + successor)
                            .orElse("no other voter lives and has caught up, so none could lead"));
        }
        if (aim != null && !aim.of(node).isEmpty()) {
            return reply(JoinAnswer.Kind.WAIT, "another node is being taken in or out; try again when that is done");
        }
        Optional<String> delay =
                attendance.delay(division, node, next.get(), node.equals(caller) || attendance.runs(division, node));
        if (delay.isPresent()) {
            return reply(JoinAnswer.Kind.WAIT, delay.get());
        }
        // The note comes first: a node that finds itself outside the group asks at once to come in.
        if (noteRemoval(present, node)) {
            change(replica.get(), present, next.get());
        }
        return reply(JoinAnswer.Kind.WAIT, "node " + node + " is being removed");
    }

    /** A node must not stop before the group without it is committed: until then an election may need its vote. */
    private boolean isNeeded(RaftServer.Division division, NodeId node) {
        return !group.members(division).of(node).isEmpty()
                || group.decidingVoters(division).stream()
                        .anyMatch(voter -> voter.node().equals(node))
                || division.getRaftConf().getLogEntryIndex()
                        > division.getRaftLog().getLastCommittedIndex();
    }

    private JoinAnswer removed(RaftServer.Division division, NodeId node) {
        return JoinAnswer.newBuilder()
                .setKind(JoinAnswer.Kind.REFUSED)
                .setReason("node " + node
                        + " was removed from the cluster; to join again start it with an empty data.path")
                .setRemoved(!isNeeded(division, node))
                .build();
    }

    /** Has the directories of a node noted as removed, also one that is not in the group yet; returns whether they are. */
    private boolean noteRemoval(GroupPlan present, NodeId node) {
        Stream<DataId> inSight = membership.view().member(node).stream()
                .filter(Member::hasReplica)
                .map(member -> member.metadata().data());
        Removals noted = removals.join();
        List<DataId> open = Stream.concat(present.of(node).stream().map(Founder::data), inSight)
                .distinct()
                .filter(data -> !noted.contains(data))
                .toList();
        open.forEach(noted::add);
        return open.isEmpty();
    }

    /** A leader does not remove itself: it hands over, and the next one is asked. Returns that one; empty when there is none. */
    private Optional<NodeId> handOver(ClusterEpoch replica, RaftServer.Division division, Set<NodeId> candidates) {
        Optional<Founder> successor = group.caughtUpVoters(division, settings.electionTimeout()).stream()
                .filter(voter -> candidates.contains(voter.node()))
                .findFirst();
        successor.ifPresent(voter -> {
            var _ = group.transfer(replica, voter);
        });
        return successor.map(Founder::node);
    }

    private void change(ClusterEpoch replica, GroupPlan from, GroupPlan to) {
        if (aim != null) {
            return;
        }
        aim = to;
        log.info(
                "group changes: voters {} to {}, listeners {} to {}",
                names(from.voters()),
                names(to.voters()),
                names(from.listeners()),
                names(to.listeners()));
        var _ = group.change(replica, from, to)
                .whenComplete((reply, failure) -> lane.execute(() -> {
                    Throwable refused = failure != null ? failure : reply.getException();
                    if (refused == null) {
                        aim = null;
                        return;
                    }
                    log.warn("the group did not change, it is tried again when asked: {}", refused.getMessage());
                    var _ = lane.after(RETRY_PAUSE, () -> aim = null);
                }));
    }

    private static List<NodeId> names(List<Founder> founders) {
        return founders.stream().map(Founder::node).toList();
    }

    private JoinAnswer hint() {
        Optional<NodeId> leader = ratis.status().leader();
        if (leader.isEmpty() || leader.get().equals(directory.identity().node())) {
            return reply(JoinAnswer.Kind.WAIT, NO_LEADER);
        }
        return JoinAnswer.newBuilder()
                .setKind(JoinAnswer.Kind.ASK)
                .setLeader(leader.get().value())
                .build();
    }

    private static JoinAnswer reply(JoinAnswer.Kind kind, String reason) {
        return JoinAnswer.newBuilder().setKind(kind).setReason(reason).build();
    }
}
