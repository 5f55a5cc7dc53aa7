package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bus.BusCounter;
import dev.agora.core.bus.BusHealth;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.PeerHealth;
import dev.agora.core.membership.CoordinatorReport;
import dev.agora.core.membership.GossipMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.notify.PositionNotifier;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.session.Sessions;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The state of the cluster as this node sees it, for {@code cluster status}. Safe for all threads. */
public record NodeStatus(
        GossipMembership membership,
        RaftNode raft,
        ClusterBus bus,
        PositionNotifier notifier,
        Sessions sessions,
        ServiceStatus service,
        Vitals vitals,
        Happenings happenings,
        Supplier<Map<String, Integer>> ports) {
    /** Of a live node. What is wrong with it is not known then, so nobody may be told that all is well. */
    private static final Trouble UNANSWERED = new Trouble(
            "answer",
            false,
            "it did not answer within a second; if that lasts, look at its processors and at the network to it");

    /** The answer of {@code x:Cluster/get}. With {@code isFresh} the others are asked first, which takes a second when one is silent. */
    public ObjectNode json(boolean isFresh) {
        Set<NodeId> silent = isFresh ? vitals.refresh() : Set.of();
        LogStatus log = raft.status();
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        service.write(status, raft.readiness().now(), log.voters(), membership.view());
        status.put("node", membership.view().self().id().value());
        status.put("boot", membership.view().self().boot().toString());
        status.put("cluster", log.cluster().map(Object::toString).orElse(null));
        status.put("otherCluster", raft.otherCluster());
        status.put("role", log.role().name().toLowerCase(Locale.ROOT));
        log.leader().ifPresentOrElse(leader -> status.put("leader", leader.value()), () -> status.putNull("leader"));
        raft.serving().node().ifPresent(replica -> status.put("servedBy", replica.value()));
        status.put("term", log.term());
        status.put("appliedIndex", log.appliedIndex());
        ArrayNode voters = status.putArray("voters");
        log.voters().forEach(voter -> voters.add(voter.value()));
        ArrayNode listeners = status.putArray("listeners");
        log.listeners().forEach(listener -> listeners.add(listener.value()));
        ArrayNode members = status.putArray("members");
        membership.view().members().forEach(member -> members.add(member(member)));
        troubles(status, silent);
        unseen(status, membership.view().unseen(log.replicas()));
        status.set("coordinator", coordinator());
        status.set("feeds", feeds());
        ObjectNode events = status.putObject("bus");
        for (BusCounter counter : BusCounter.values()) {
            events.put(counter.name().toLowerCase(Locale.ROOT), bus.counters().of(counter));
        }
        ArrayNode peers = status.putArray("peers");
        bus.peers().forEach(peer -> peers.add(peer(peer)));
        status.put("sessions", sessions.count());
        ObjectNode listening = status.putObject("ports");
        new TreeMap<>(ports.get()).forEach(listening::put);
        return status;
    }

    /** What is wrong on any node, and of that what the status does not say elsewhere, as sentences. */
    private void troubles(ObjectNode status, Set<NodeId> silent) {
        ArrayNode all = status.putArray("troubles");
        ArrayNode warnings = status.putArray("warnings");
        NodeId self = membership.view().self().id();
        List<Trouble> own = vitals.troubles();
        Set<Trouble> said = new HashSet<>();
        for (Member member : membership.view().members()) {
            boolean isOwn = member.id().equals(self);
            for (Trouble trouble : isOwn ? own : troubles(member, silent.contains(member.id()))) {
                if (!isOwn && trouble.kind().equals(Trouble.TASK) && own.contains(trouble)) {
                    continue;
                }
                all.add(trouble.json().put("node", member.id().value()));
                boolean isRepeated = trouble.kind().equals(Trouble.PEERS) && !said.add(trouble);
                if (!isRepeated && !trouble.isToldElsewhere(isOwn)) {
                    warnings.add((isOwn ? "" : "node " + member.id() + ": ") + trouble.reason());
                }
            }
        }
    }

    /** Adds the replicas that are in no table, because this node has not heard of them since it started. */
    static void unseen(ObjectNode status, List<NodeId> nodes) {
        for (NodeId node : nodes) {
            Trouble trouble =
                    new Trouble(Trouble.SILENT, true, "nothing was heard of it since this node started" + remedy(node));
            status.withArrayProperty("troubles").add(trouble.json().put("node", node.value()));
            status.withArrayProperty("warnings").add("node " + node + ": " + trouble.reason());
        }
    }

    private static String remedy(NodeId silent) {
        return "; start it again, or take it out with 'agora cluster remove " + silent + "' when it is gone for good";
    }

    /** What is wrong with another node: it is silent, or it said so. */
    private List<Trouble> troubles(Member member, boolean isUnanswered) {
        String why = happenings
                .state(member.id())
                .flatMap(Happenings.Happening::reason)
                .map(": "::concat)
                .orElse("");
        if (member.state() != MemberState.ALIVE) {
            return silence(member, why);
        }
        Stream<Trouble> told = vitals.of(member.id()).stream()
                .flatMap(answer -> answer.path("troubles").valueStream())
                .map(Trouble::of);
        return Stream.concat(Stream.of(UNANSWERED).filter(_ -> isUnanswered), told)
                .toList();
    }

    /** The trouble with a member that is silent. Front ends come and go, so one that said that it stops is no trouble. */
    static List<Trouble> silence(Member member, String why) {
        boolean isFrontEnd = member.metadata().replica() == ReplicaKind.NONE;
        String remedy = isFrontEnd ? "; it is a front end, and is forgotten unless it comes back" : remedy(member.id());
        return switch (member.state()) {
            case SUSPECT -> List.of(new Trouble(Trouble.SILENT, true, "it does not answer" + why));
            case DOWN -> List.of(new Trouble(Trouble.SILENT, true, "it is down" + why + remedy));
            case STOPPED ->
                isFrontEnd ? List.of() : List.of(new Trouble(Trouble.SILENT, true, "it was stopped" + remedy));
            case ALIVE, LEFT -> List.of();
        };
    }

    private ObjectNode member(Member member) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.put("id", member.id().value());
        entry.put("state", member.state().name().toLowerCase(Locale.ROOT));
        entry.put("rpc", member.metadata().rpc().toString());
        entry.put("version", member.metadata().softwareVersion());
        entry.put(
                "replica",
                member.metadata().replica().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        happenings.state(member.id()).ifPresent(last -> {
            entry.put("since", last.at().toString());
            entry.put("reason", last.reason().orElse(""));
        });
        vitals.of(member.id()).ifPresent(told -> entry.set("vitals", told));
        entry.put("coordinator", member.metadata().coordinator().brief());
        entry.put("coordinatorReason", coordinatorReason(member));
        if (member.metadata().replica() != ReplicaKind.NONE) {
            entry.put("appliedIndex", member.metadata().appliedIndex());
        }
        membership.silence(member).ifPresent(silence -> entry.put("phi", Math.round(silence.phi() * 10) / 10.0));
        return entry;
    }

    /** Why a member's coordinator is not up, as whole as it is known: gossip cuts the words on its health, its report less so. */
    private String coordinatorReason(Member member) {
        if (member.id().equals(membership.view().self().id())) {
            return bus.health().state().reason();
        }
        String reason = member.metadata().coordinator().reason();
        CoordinatorReport report = member.metadata().coordinatorReport();
        boolean isOfTheSame =
                member.metadata().coordinator().isNotUp() && report.stage() == CoordinatorReport.Stage.IN_USE;
        return isOfTheSame && report.reason().length() > reason.length() ? report.reason() : reason;
    }

    private ObjectNode peer(PeerHealth peer) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.put("id", peer.node().value());
        entry.put("state", peer.state().name().toLowerCase(Locale.ROOT));
        entry.put("reason", peer.reason().isEmpty() ? null : peer.reason());
        entry.put("since", peer.since().toString());
        entry.put("lastSeen", peer.lastSeen().map(Object::toString).orElse(null));
        entry.put("delivered", peer.delivered());
        entry.put("lag", peer.lag());
        entry.put("repaired", peer.repaired());
        entry.put("resyncs", peer.resyncs());
        entry.put("duplicates", peer.duplicates());
        entry.put("forged", peer.forged());
        peer.roundTrip()
                .ifPresentOrElse(
                        time -> entry.put("roundTripMicros", time.toNanos() / 1000),
                        () -> entry.putNull("roundTripMicros"));
        entry.put("words", peer.words(membership.view().self().id()));
        return entry;
    }

    private ObjectNode coordinator() {
        BusHealth health = bus.health();
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.put("type", health.type());
        entry.put("state", health.state().code().name().toLowerCase(Locale.ROOT));
        entry.put("reason", health.isUp() ? null : health.state().reason());
        entry.put("since", health.coordinator().since().toString());
        entry.put("remark", health.remark().isEmpty() ? null : health.remark());
        ObjectNode readings = entry.putObject("readings");
        health.readings().stream()
                .filter(reading -> Double.isFinite(reading.value()))
                .forEach(reading -> readings.put(reading.name(), reading.value()));
        return entry;
    }

    private ObjectNode feeds() {
        PositionNotifier.FeedCounts counts = notifier.counts();
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.put("logFirst", counts.logFirst());
        entry.put("busFirst", counts.busFirst());
        entry.put("logLate", counts.logLate());
        entry.put("busLate", counts.busLate());
        return entry;
    }
}
