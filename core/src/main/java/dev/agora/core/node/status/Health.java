package dev.agora.core.node.status;

import dev.agora.core.admin.web.HealthCheck;
import dev.agora.core.bus.BusHealth;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.node.clients.Listeners;
import dev.agora.core.node.clients.MailServices;
import dev.agora.core.node.replica.Replication;
import dev.agora.core.node.security.NodeSecurity;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.readiness.Hindrance;
import dev.agora.core.raft.readiness.Readiness;
import dev.agora.core.role.Roles;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.blob.Blobs;
import dev.agora.core.store.rocks.RocksStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports this node's health in the same words to {@code /healthz/ready}, the status, {@code cluster explain} and the
 * metrics. A new fault that stops no mail takes a line in {@link #of}. Safe for all threads; does no I/O, but for one row
 * of a replica that is well.
 */
public record Health(Signs signs, List<Warning> warnings, WallClock clock) implements Supplier<List<HealthCheck>> {
    /**
     * The sources of the checks that stop mail, or that this class puts into words.
     *
     * @param damage why the store cannot be read
     * @param logFailure why the log cannot be written or read
     * @param lag that the replica is behind the others
     * @param failure why the replica has stopped
     * @param certificateEnds when the certificate of the client listeners expires
     * @param peerFault a lasting fault between this node and others
     * @param otherKeys where nodes with another cluster key were heard lately
     * @param isRestoring whether a restore has begun and not ended
     */
    public record Signs(
            Supplier<Readiness> readiness,
            Supplier<Optional<String>> damage,
            Supplier<Optional<String>> logFailure,
            Supplier<Optional<String>> lag,
            Supplier<Optional<String>> failure,
            Supplier<MembershipView> members,
            Supplier<Optional<Instant>> certificateEnds,
            Supplier<BusHealth> bus,
            Supplier<Optional<String>> peerFault,
            Supplier<List<String>> otherKeys,
            BooleanSupplier isRestoring) {}

    /** A check that stops no mail. It repeats what parts of the node say: each cause with its remedy, and nothing while they are well. */
    public record Warning(String name, List<Supplier<Optional<String>>> sources) {
        private HealthCheck check() {
            return new HealthCheck(
                    name,
                    false,
                    joined(sources.stream()
                            .flatMap(source -> source.get().stream())
                            .toList()));
        }
    }

    /** Looks at the parts of a running node. */
    public static Health of(
            Replication replication,
            ClusterBus bus,
            NodeSecurity security,
            Blobs blobs,
            Roles roles,
            Listeners listeners,
            MailServices mail) {
        RaftNode raft = replication.raft();
        RocksStore store = replication.store();
        Signs signs = new Signs(
                raft.readiness()::now,
                replication::damage,
                raft::logFailure,
                raft::lag,
                raft::failure,
                replication.membership()::view,
                security::certificateEnds,
                bus::health,
                bus::peerFault,
                replication.membership()::otherKeys,
                () -> replication.glance(MailReads::isRestoring).orElse(false));
        List<Warning> warnings = List.of(
                new Warning("flush", List.of(raft::slowDisk)),
                new Warning(
                        "data",
                        List.of(
                                raft.dataLoss()::words,
                                raft::singleCopy,
                                raft::formerPart,
                                store::removal,
                                () -> withoutAccounts(replication, mail))),
                new Warning("snapshot", List.of(raft::growingLog)),
                new Warning("processor", List.of(replication.membership()::pauses)),
                new Warning("renewal", List.of(() -> joined(security.warnings()))),
                new Warning("task", List.of(() -> joined(roles.warnings()))),
                new Warning(
                        "blobs",
                        List.of(blobs::trouble, () -> store.damagedMessages().trouble())),
                new Warning("listener", List.of(() -> joined(listeners.warnings()), security::saslTrouble)),
                new Warning("search", List.of(mail.search()::trouble)),
                new Warning("smarthost", List.of(mail.outgoing()::trouble)),
                new Warning("clock", List.of(replication.clock()::trouble)),
                new Warning(
                        "namesake",
                        List.of(() -> joined(List.of(raft.otherCluster())), replication.membership()::twinCluster)));
        return new Health(signs, warnings, replication.clock());
    }

    /** A new cluster is well without accounts. One that is offered mail has probably lost its disk. */
    private static Optional<String> withoutAccounts(Replication replication, MailServices mail) {
        return Optional.of(
                        "mail is offered and deferred, for this cluster has no account: check that the disk of data.path is mounted;"
                                + " else 'agora restore' the backup, or if the cluster is new, 'agora account add'")
                .filter(_ -> mail.foundNoAccounts().getAsBoolean()
                        && !replication.glance(MailReads::hasAccounts).orElseGet(() -> hearsOfAccounts(replication)));
    }

    /** A front end knows that from gossip, a heartbeat later. */
    private static boolean hearsOfAccounts(Replication replication) {
        return replication.membership().view().live().stream()
                .anyMatch(member -> member.hasReplica() && !member.metadata().isWithoutAccounts());
    }

    @Override
    public List<HealthCheck> get() {
        Readiness now = signs.readiness.get();
        Stream<HealthCheck> judged = Stream.of(
                check(now, Hindrance.Kind.JOINING),
                check(now, Hindrance.Kind.NO_MAJORITY),
                check(now, Hindrance.Kind.CHANGING_LEADERS),
                check(now, Hindrance.Kind.NO_SPACE),
                check(now, Hindrance.Kind.STALLED),
                new HealthCheck("lag", true, signs.lag.get()),
                new HealthCheck("store", true, damaged().or(signs.logFailure)),
                new HealthCheck("certificate", true, expired()),
                new HealthCheck("replica", false, stopped()),
                new HealthCheck("restore", false, restore()),
                new HealthCheck("coordinator", false, coordinator()),
                new HealthCheck("peers", false, peers(now)),
                new HealthCheck("key", false, otherKey()));
        return Stream.concat(judged, warnings.stream().map(Warning::check)).toList();
    }

    /** The name of the check that repeats a hindrance. */
    static String name(Hindrance.Kind kind) {
        return switch (kind) {
            case JOINING -> "cluster";
            case NO_MAJORITY -> "majority";
            case CHANGING_LEADERS -> "leader";
            case STALLED -> "disk";
            case NO_SPACE -> "space";
        };
    }

    private static HealthCheck check(Readiness now, Hindrance.Kind kind) {
        return new HealthCheck(
                name(kind),
                true,
                now.hindrances().stream()
                        .filter(hindrance -> hindrance.kind() == kind)
                        .map(Hindrance::reason)
                        .findFirst());
    }

    private Optional<String> damaged() {
        return signs.damage
                .get()
                .map(reason ->
                        "a part of this replica cannot be read any more; it takes the data of other nodes once they can do without it: "
                                + reason);
    }

    private Optional<String> expired() {
        return signs.certificateEnds
                .get()
                .filter(end -> end.isBefore(clock.instant()))
                .map(end -> "the certificate of the client listeners expired at " + end
                        + ": bring a new one with 'agora certificate add'");
    }

    private static Optional<String> joined(List<String> sentences) {
        return Optional.of(String.join("; ", sentences)).filter(words -> !words.isEmpty());
    }

    private Optional<String> restore() {
        return Optional.of(
                        "the restore of a backup has not ended, so mail for unknown addresses is deferred. If it was"
                                + " interrupted, run 'agora restore DIR' again, with --merge if it had that, or 'agora import DIR' if it was that; or give it up with 'agora restore --abandon'")
                .filter(_ -> signs.isRestoring.getAsBoolean());
    }

    private Optional<String> stopped() {
        return signs.failure
                .get()
                .map(reason ->
                        "this replica has stopped and votes no more: " + reason + newerVersion(signs.members.get()));
    }

    /** The version of the members that apply later log formats than this node; empty when there are none. */
    private static String newerVersion(MembershipView view) {
        int own = view.self().metadata().formatVersion();
        Optional<Member> newest = view.members().stream()
                .filter(member -> member.metadata().formatVersion() > own)
                .max(Comparator.comparingInt(member -> member.metadata().formatVersion()));
        return newest.map(member ->
                        " (node " + member.id() + " has " + member.metadata().softwareVersion() + ")")
                .orElse("");
    }

    private Optional<String> coordinator() {
        BusHealth health = signs.bus.get();
        return !health.state().isFault()
                ? Optional.empty()
                : Optional.of(
                        health.sentence()
                                + "; notifications go from node to node meanwhile. 'agora coordinator set' changes the settings that the cluster has stored for it, or the type");
    }

    /** A node that is cut off or still joins says so already, and that is why it does not hear the others. */
    private Optional<String> peers(Readiness now) {
        boolean isApart = now.has(Hindrance.Kind.NO_MAJORITY) || !now.isJoined();
        return isApart ? Optional.empty() : signs.peerFault.get();
    }

    private Optional<String> otherKey() {
        List<String> places = signs.otherKeys.get();
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "another cluster key is used by the node at "
                                + String.join(" and the one at ", places)
                                + ", or one that was removed, so it is kept out: if it belongs here, give it the key in use as cluster.key;"
                                + " if not, correct cluster.seed-nodes here or there. If either node has the address of a member that is gone for good, take that member out by 'agora cluster remove'");
    }
}
