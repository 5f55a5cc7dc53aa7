package dev.agora.core.raft.reads;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wireformat.raft.GroupAnswer;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The replica that serves a node without one (a front end): of those that know a leader, the nearest by round trip. It is asked twice a second, the others every
 * two seconds, so that many front ends are no load; who finds that it does not answer says so, which passes on to the next at once. What was heard is confined to the raft lane; the choice is for all threads.
 */
public final class ServingReplica {
    /** Between two questions. */
    public static final Duration PERIOD = Duration.ofMillis(500);

    /** Looks from one question to the replicas that do not serve to the next. */
    private static final int LOOKS_BETWEEN_ALL = 4;

    private static final String GROUP = "raft-group";
    /** Another one must be so many times nearer to take over. */
    private static final int MUCH = 2;

    private static final int SMOOTHING = 4;

    /** A replica that has left so many questions in a row unanswered is out of reach. */
    private static final int MISSES_OF_SILENCE = 4;

    private final NodeRpc rpc;
    private final Lane lane;
    private final Ticker ticker;
    private final Duration timeout;
    private final Map<NodeId, Heard> heard = new HashMap<>();
    /** The questions in a row that a replica has left unanswered; written by the lane, read by all. */
    private final Map<NodeId, Integer> misses = new ConcurrentHashMap<>();

    private int looks;
    private int ownFormat;
    /** The cluster whose replicas may serve; empty while none may. It never changes once one has served. */
    private Optional<ClusterId> wanted = Optional.empty();
    /** The cluster whose accounts lie in this node's own data directory. */
    private Optional<ClusterId> held = Optional.empty();
    /** Why none may although replicas are in sight. */
    private Optional<String> doubt = Optional.empty();

    private Optional<String> replacement = Optional.empty();

    /** Published to those who read; null while no replica answers. */
    private volatile @Nullable Heard chosen;

    /** The last one that was chosen, published to those who ask for the group; null before the first. */
    private volatile @Nullable Heard last;

    /** Whether the leader that the chosen one names does not answer this node; published with it. */
    private volatile boolean isLeaderSilent;

    /** A replica that is silent for {@code timeout} serves nobody. */
    public ServingReplica(NodeRpc rpc, Lane lane, Ticker ticker, Duration timeout) {
        this.rpc = rpc;
        this.lane = lane;
        this.ticker = ticker;
        this.timeout = timeout;
    }

    /** Lets no other cluster serve this node, which was a replica of that one and may have the only copy of its mail. For the raft lane. */
    public void keepTo(ClusterId cluster) {
        lane.requireOwner();
        held = Optional.of(cluster);
    }

    /** Lets other nodes ask this one for its part in a group. */
    public static void serve(NodeRpc rpc, RatisLog log) {
        rpc.serve(GROUP, (caller, request) -> answer(log).toByteArray());
    }

    private static GroupAnswer answer(RatisLog log) {
        RaftServer.Division division = log.division();
        LogStatus status = log.status();
        if (division == null || status.cluster().isEmpty()) {
            return GroupAnswer.getDefaultInstance();
        }
        ReadIndex.Group group = ReadIndex.Group.of(division);
        GroupAnswer.Builder answer = GroupAnswer.newBuilder()
                .setCluster(Records.write(status.cluster().get()))
                .setGroup(group.id())
                .setTerm(status.term())
                .setApplied(status.appliedIndex())
                .setLogFormat(log.logFormat());
        status.leader().ifPresent(leader -> answer.setLeader(leader.value()));
        group.voters().forEach(voter -> answer.addVoters(voter.toString()));
        status.listeners().forEach(listener -> answer.addListeners(listener.value()));
        for (NodeId voter : status.formerVoters()) {
            answer.addFormer(voter.value());
            if (!status.voters().contains(voter)) {
                answer.addLeaving(voter.value());
            }
        }
        return answer.build();
    }

    /** The node to ask now; empty when no replica is in reach. */
    public Optional<NodeId> node() {
        return Optional.ofNullable(chosen).map(Heard::node);
    }

    /** The cluster of the node to ask now. */
    public Optional<ClusterId> cluster() {
        return Optional.ofNullable(chosen).map(Heard::cluster);
    }

    /** Whether a replica may serve, and has answered one of the last questions. */
    public boolean answers(NodeId replica) {
        return misses.getOrDefault(replica, MISSES_OF_SILENCE) < MISSES_OF_SILENCE;
    }

    /** Says that a replica did not answer: another one serves until it does. */
    public void failed(NodeId replica) {
        lane.execute(() -> {
            heard.remove(replica);
            choose();
        });
    }

    /** The log as the replica sees it; this node has no role in it, and no leader while no replica is in reach, or the leader is not. */
    public LogStatus status() {
        Heard known = last;
        if (known == null) {
            return new LogStatus(Optional.empty(), LogStatus.Role.NONE, Optional.empty(), 0, 0, List.of(), List.of());
        }
        GroupAnswer group = known.group;
        boolean isLed = chosen != null && !known.isLeaderless() && !isLeaderSilent;
        return new LogStatus(
                Optional.of(known.cluster()),
                LogStatus.Role.NONE,
                isLed ? Optional.of(new NodeId(group.getLeader())) : Optional.empty(),
                group.getTerm(),
                group.getApplied(),
                group.getVotersList().stream()
                        .flatMap(voter -> PeerNames.node(RaftPeerId.valueOf(voter)).stream())
                        .filter(voter -> !group.getLeavingList().contains(voter.value()))
                        .distinct()
                        .sorted()
                        .toList(),
                group.getListenersList().stream().map(NodeId::new).toList(),
                group.getFormerList().stream().map(NodeId::new).toList());
    }

    /** Whose word makes a read the newest. */
    public Optional<ReadIndex.Group> group() {
        return Optional.ofNullable(last)
                .map(known -> new ReadIndex.Group(
                        known.group.getGroup(),
                        known.group.getVotersList().stream()
                                .map(RaftPeerId::valueOf)
                                .collect(Collectors.toSet())));
    }

    /** Asks the replica that serves and those that missed a question, and all in sight when it is their turn, or when none serves or knows a leader; the answers come later. */
    public void look(MembershipView view) {
        lane.requireOwner();
        ownFormat = view.self().metadata().formatVersion();
        List<NodeId> replicas = replicas(view);
        heard.values().removeIf(one -> !replicas.contains(one.node) || !wanted.equals(Optional.of(one.cluster())));
        misses.keySet().retainAll(replicas);
        choose();
        boolean isOthersTurn = looks++ % LOOKS_BETWEEN_ALL == 0;
        Heard serving = chosen;
        for (NodeId replica : replicas) {
            boolean isMissed = misses.getOrDefault(replica, 0) > 0;
            if (isOthersTurn || isMissed || serving == null || serving.isLeaderless() || serving.node.equals(replica)) {
                ask(replica);
            }
        }
    }

    private void ask(NodeId replica) {
        long asked = ticker.nanos();
        rpc.callForRecord(replica, GROUP, new byte[0], GroupAnswer.parser(), timeout)
                .whenComplete((group, _) -> {
                    long nanos = ticker.nanos() - asked;
                    lane.execute(() -> hear(replica, group, nanos));
                });
    }

    /**
     * Why no replica in sight may serve this node: it may be of another cluster, or this version would misread rows and results of its log
     * format. Empty when one may. For the raft lane.
     */
    public Optional<String> refusal() {
        return heard.values().stream()
                .map(one -> one.group.getLogFormat())
                .filter(format -> format > ownFormat)
                .max(Comparator.naturalOrder())
                .map(format -> "applies up to log format " + ownFormat + ", and the cluster runs format " + format
                        + ": install the version of the other nodes")
                .or(() -> doubt);
    }

    /**
     * Why this node must start again: another cluster has taken the place of its own. The ids that its sessions and caches hold name other
     * accounts and mail there. Empty while its cluster may go on. For the raft lane.
     */
    public Optional<String> replacement() {
        return replacement;
    }

    /** Settles which cluster may serve, and returns its live replicas that keep up. Another one with the same key would bounce the mail of this node's users. */
    private List<NodeId> replicas(MembershipView view) {
        List<Member> live = view.withOtherClusters().live().stream()
                .filter(Member::hasReplica)
                .toList();
        List<ClusterId> inSight = live.stream()
                .flatMap(member -> member.metadata().cluster().stream())
                .distinct()
                .toList();
        LogStatus before = status();
        Optional<ClusterId> own = before.cluster();
        // A voter that is down may come back with its data; one that came back without it is of another cluster now.
        boolean mayReturn = before.voters().stream()
                .flatMap(voter -> view.member(voter).stream())
                .anyMatch(voter -> voter.metadata().cluster().equals(own));
        replacement = own.filter(cluster -> !mayReturn && !inSight.isEmpty() && !inSight.contains(cluster))
                .map(cluster -> "its cluster " + cluster + " is gone, and it sees " + inSight);
        wanted = own.or(() -> held).or(() -> inSight.stream().findFirst().filter(_ -> inSight.size() == 1));
        doubt = inSight.isEmpty() || wanted.filter(inSight::contains).isPresent()
                ? Optional.empty()
                : Optional.of(words(own, inSight));
        List<Member> fitting = live.stream()
                .filter(member ->
                        wanted.isPresent() && member.metadata().cluster().equals(wanted))
                .toList();
        boolean areAllBehind =
                fitting.stream().allMatch(member -> member.metadata().isBehind());
        return fitting.stream()
                .filter(member -> areAllBehind || !member.metadata().isBehind())
                .map(Member::id)
                .toList();
    }

    private String words(Optional<ClusterId> own, List<ClusterId> inSight) {
        if (own.isEmpty() && held.isPresent()) {
            return "has the mail of cluster " + held.get() + " in its data.path, and sees only " + inSight
                    + ". Start that cluster's replicas. If there are none, this is the only copy: start this node as a voter."
                    + " To serve another cluster, move the directory away";
        }
        return own.map(cluster -> "waits for the replicas of its cluster " + cluster + ", and sees only " + inSight
                        + ": start them, or restart this node if they are gone for good")
                .orElse("sees the clusters " + inSight + ", which have the same key, and cannot tell which one is"
                        + " its own: stop one, or choose by 'agora cluster recover' on a replica");
    }

    private void hear(NodeId replica, @Nullable GroupAnswer group, long nanos) {
        misses.compute(replica, (_, before) -> group == null ? Objects.requireNonNullElse(before, 0) + 1 : 0);
        if (group == null
                || group.getGroup().isEmpty()
                || !wanted.equals(Optional.of(Records.cluster(group.getCluster())))) {
            heard.remove(replica);
        } else {
            Heard before = heard.get(replica);
            long smoothed = before == null ? nanos : before.nanos + (nanos - before.nanos) / SMOOTHING;
            heard.put(replica, new Heard(replica, group, smoothed));
        }
        choose();
    }

    private void choose() {
        Heard best =
                refusal().isPresent() ? null : choose(heard.values(), node()).orElse(null);
        chosen = best;
        if (best != null) {
            last = best;
            // Writes and confirmed reads go to the leader itself, so it is not enough that the serving replica reaches
            // it.
            isLeaderSilent = !best.isLeaderless()
                    && misses.getOrDefault(new NodeId(best.group.getLeader()), 0) >= MISSES_OF_SILENCE;
        }
    }

    /** The best one; the present one stays while no other is much nearer, or knows a leader that it does not. */
    static Optional<Heard> choose(Collection<Heard> heard, Optional<NodeId> present) {
        Optional<Heard> best =
                heard.stream().min(Comparator.comparing(Heard::isLeaderless).thenComparingLong(Heard::nanos));
        return heard.stream()
                .filter(one -> present.filter(one.node::equals).isPresent())
                .filter(one -> best.filter(
                                other -> one.isLeaderless() == other.isLeaderless() && one.nanos <= MUCH * other.nanos)
                        .isPresent())
                .findFirst()
                .or(() -> best);
    }

    /** The last answer of a replica, and its usual round trip. */
    record Heard(NodeId node, GroupAnswer group, long nanos) {
        boolean isLeaderless() {
            return group.getLeader() == 0;
        }

        private ClusterId cluster() {
            return Records.cluster(group.getCluster());
        }
    }
}
