package dev.agora.core.node;

import dev.agora.core.bus.BusSettings;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.CoordinatorThreads;
import dev.agora.core.bus.EpochFile;
import dev.agora.core.bus.switching.StoredRows;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.ClusterConfig;
import dev.agora.core.crypto.Plane;
import dev.agora.core.crypto.PlaneSealer;
import dev.agora.core.gossip.LocalNode;
import dev.agora.core.mail.Bodies;
import dev.agora.core.membership.ClusterClock;
import dev.agora.core.membership.GossipMembership;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.node.admin.Administration;
import dev.agora.core.node.admin.CoordinatorAdmin;
import dev.agora.core.node.admin.CoordinatorState;
import dev.agora.core.node.admin.EventsTail;
import dev.agora.core.node.clients.Listeners;
import dev.agora.core.node.clients.MailServices;
import dev.agora.core.node.coordinator.BusPort;
import dev.agora.core.node.coordinator.ClusterCoordinator;
import dev.agora.core.node.keys.ClusterSecret;
import dev.agora.core.node.keys.KeyFollower;
import dev.agora.core.node.keys.NodeCertificate;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.node.metrics.History;
import dev.agora.core.node.replica.ChangeRelay;
import dev.agora.core.node.replica.DataDisk;
import dev.agora.core.node.replica.DiskGuard;
import dev.agora.core.node.replica.FormerKeys;
import dev.agora.core.node.replica.KeptFiles;
import dev.agora.core.node.replica.MessageBlobs;
import dev.agora.core.node.replica.Replication;
import dev.agora.core.node.replica.ServedRows;
import dev.agora.core.node.replica.StoredRemovals;
import dev.agora.core.node.replica.UntoldChanges;
import dev.agora.core.node.security.NodeSecurity;
import dev.agora.core.node.status.Happenings;
import dev.agora.core.node.status.Health;
import dev.agora.core.node.status.NodeStatus;
import dev.agora.core.node.status.ServiceStatus;
import dev.agora.core.node.status.Vitals;
import dev.agora.core.notify.Feed;
import dev.agora.core.notify.PositionNotifier;
import dev.agora.core.raft.ClusterFit;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.RaftSurroundings;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.DirectoryLock;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.PrivateFiles;
import dev.agora.core.raft.log.ReplicaCheck;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.role.AccountPurge;
import dev.agora.core.role.ClusterTotals;
import dev.agora.core.role.Roles;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.blob.Blobs;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.write.FormatKeeper;
import dev.agora.core.store.write.JobKeeper;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.core.wire.jmap.JmapService;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires one node from its settings, in order: directory, key, membership, store, log, bus, mail, listeners. Runs on the thread that starts the
 * node; what it opened is closed in reverse, also when a later part fails to start.
 */
public final class NodeAssembly {

    /** System property of the system tests: {@code log} or {@code bus}, the feed that is cut. */
    private static final String CUT_FEED = "agora.test.cut-feed";

    private static final Logger log = LoggerFactory.getLogger(NodeAssembly.class);

    private final AgoraConfig config;
    private final Ticker ticker = Ticker.system();
    private final WallClock clock = WallClock.system();
    private final RandomSource random = RandomSource.secure();
    private final Sources sources = new Sources(clock, ticker, random);
    private final Closing closing = new Closing();
    private final ChangeRelay relay = new ChangeRelay();
    /** Lent to coordinators; closed after the bus has closed them. */
    private final CoordinatorThreads threads = new CoordinatorThreads();

    private NodeAssembly(AgoraConfig config) {
        this.config = config;
    }

    /** Starts a node. @throws Exception when a part cannot start; what was opened is closed, and the message says what to mend */
    public static AgoraNode start(AgoraConfig config) throws Exception {
        NodeAssembly assembly = new NodeAssembly(config);
        try {
            return assembly.assemble();
        } catch (Exception failed) {
            assembly.closing.close();
            throw failed;
        }
    }

    private AgoraNode assemble() throws Exception {
        ClusterConfig cluster = config.cluster();
        StartChecks.require(config);
        DataDisk disk = DataDisk.of(config.dataPath());
        disk.awaitRoom();
        HostPort rpc = new HostPort(cluster.advertiseAddr(), cluster.rpcPort().number());
        DataDirectory directory = closing.add(
                "data directory",
                DataDirectory.open(config.dataPath(), cluster.nodeId(), DerivedNodeId.of(rpc, random), random));
        closing.add("lock of blobs", DirectoryLock.takeSharedBlobs(directory.path()));
        var _ = PrivateFiles.close(directory.path());
        BootId boot = random.bootId();
        Optional<ReplicaCheck> check = ReplicaCheck.of(directory, boot);
        Identity identity = directory.identity();
        AgoraNode node = new AgoraNode(closing);
        ClusterSecret secret = ClusterSecret.open(cluster, directory.path(), random);
        NodeCertificate tls = new NodeCertificate(secret, identity.node(), cluster.advertiseAddr(), random);
        HostPort busAddress = BusPort.of(cluster);
        NodeAlarms alarms = new NodeAlarms(identity.node(), node);
        GossipMembership membership = membership(directory, boot, secret, busAddress, alarms);
        if (!passesGate(directory, membership, alarms)) {
            node.startsAgain("a node that had this address before still has its id, " + identity.node());
            return node;
        }
        RocksStore store = closing.add("store", StoreOpening.open(disk, directory, relay, clock));
        TlsMaterial first = tls.get();
        RaftSurroundings around =
                new RaftSurroundings(cluster.rpcListen(), directory, check, first, membership, store, sources);
        RaftNode raft = closing.add("raft", RaftNode.start(config.raft(), around));
        tls.listen(first, raft::renew);
        raft.restart().thenAccept(node::startsAgain);
        raft.watch(membership::suspectHint, membership::processDied);
        closing.add("last voters", LastVoters.start(directory.path(), membership, raft));
        DiskGuard.Parts guarded = new DiskGuard.Parts(disk, membership, raft, store);
        DiskGuard guard = closing.add("disk guard", DiskGuard.start(guarded, config.minFreeBytes(), ticker));
        StoreSecret stored = StoreSecret.open(secret, directory.path(), random);
        closing.add("kept files", KeptFiles.start(directory, stored));
        ServedRows rows = ServedRows.start(config, closing, store, raft, identity.node(), sources);
        ClusterClock time = clusterClock(membership, raft, rows.store());
        Replication replication = new Replication(identity.node(), membership, store, rows, raft, stored, time, guard);
        closing.add("coordinator threads", threads);
        ClusterBus bus = closing.add("bus", bus(replication, boot, directory));
        HostPort listening = BusPort.listening(busAddress, cluster.bindAddr());
        Listeners listeners = serve(replication, bus, tls, listening, node);
        HostPort bound = raft.address(cluster.advertiseAddr());
        membership.describe(now -> now.withRpc(bound));
        closing.add("membership announcement", membership::stop);
        closing.add("client ports", listeners::stopListening);
        closing.add("leadership", () -> raft.handOver(_ -> true)); // First, while it still takes the others' writes.
        alarms.started().ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
        raft.removal().thenAccept(by -> alarms.removedMeanwhile(by, membership));
        rows.standInForLog(relay);
        rows.remote().ifPresent(remote -> remote.wentBack().thenAccept(node::startsAgain));
        raft.readiness().listen(new Reception(membership, listeners, node)::changed);
        return node;
    }

    private ClusterBus bus(Replication replication, BootId boot, DataDirectory directory) {
        return new ClusterBus(
                new BusSettings(replication.node(), boot, config.cluster().heartbeat()),
                new PlaneSealer(replication.secret().cluster().keychain(), Plane.BUS, replication.node(), boot),
                replication.membership(),
                replication.raft().rpc(),
                sources,
                new EpochFile(directory.path()));
    }

    /** False when the directory was given another node id. @throws IllegalStateException when the node must not run */
    private boolean passesGate(DataDirectory directory, GossipMembership membership, NodeAlarms alarms)
            throws IOException {
        ClusterConfig cluster = config.cluster();
        ClusterFit fit = new ClusterFit(directory, cluster.seeds());
        HostPort own = new HostPort(cluster.advertiseAddr(), membership.boundPort());
        try {
            new StartGate(ticker, !cluster.seeds().isEmpty(), cluster.heartbeat(), fit).pass(membership, alarms);
            return true;
        } catch (IllegalStateException refused) {
            Optional<HostPort> namesake =
                    alarms.namesake().filter(_ -> cluster.nodeId().isEmpty());
            if (namesake.isPresent() && DerivedNodeId.takeNext(directory, own, namesake.get())) {
                return false;
            }
            throw refused;
        }
    }

    private GossipMembership membership(
            DataDirectory directory, BootId boot, ClusterSecret secret, HostPort busAddress, NodeAlarms alarms)
            throws IOException {
        Identity identity = directory.identity();
        LocalNode local = GossipSetup.local(config.cluster(), identity, boot);
        NodeMetadata metadata = GossipSetup.metadata(config.cluster(), identity, busAddress);
        RefusedCopy copy = new RefusedCopy(directory.path(), metadata.rpc());
        PlaneSealer sealer = new PlaneSealer(secret.keychain(), Plane.GOSSIP, identity.node(), boot);
        GossipMembership membership =
                closing.add("membership", new GossipMembership(local, metadata, sealer, ticker, random, alarms));
        if (identity.cluster().isPresent()) {
            closing.add(
                    "note of a copy", () -> copy.note(membership.view().self().gossip(), alarms.namesake()));
        }
        new KeyFollower(secret.keychain(), membership).start();
        return membership;
    }

    /** Starts all that does not wait for the cluster, the administration included; returns the client listeners, which do. */
    private Listeners serve(
            Replication replication, ClusterBus bus, NodeCertificate tls, HostPort busAddress, AgoraNode node)
            throws Exception {
        OperationWriter writer = writer(replication);
        closing.add("former keys", FormerKeys.start(replication, writer));
        PositionNotifier notifier = notifier(replication);
        PasswordLogins logins = logins(replication, writer, NodeSecurity.policy(config, node::hasOpened));
        relay.connect(notifier, bus, logins);
        bus.listen(relay);
        closing.add("untold changes", UntoldChanges.start(replication, writer, bus));
        EventsTail tail = new EventsTail(replication.node(), clock);
        bus.listen(tail);
        relay.onPublished(tail::published);
        Sessions sessions = new Sessions(notifier);
        History history = history(replication, bus, sessions);
        NodeSecurity security = security(replication, writer, bus, logins, sessions);
        Blobs blobs = MessageBlobs.start(config, closing, replication, writer, clusterTime(replication));
        replication.raft().keepRemovalsIn(new StoredRemovals(replication.store(), writer));
        Bodies bodies = new Bodies(replication.served(), blobs);
        MailServices services = MailServices.start(
                config,
                closing,
                new MailServices.Parts(
                        replication, writer, bodies, security.authenticator(), relay, clusterTime(replication)));
        ClusterCoordinator coordinator = useCoordinator(replication, writer, bus, tls, busAddress);
        Listeners listeners = listeners(replication, writer, services, security, sessions);
        security.guard(listeners);
        security.answerMta(config, closing, random);
        security.answerAcme(config, closing, sources);
        Roles roles = roles(replication, writer, security);
        Administration.start(
                config,
                closing,
                new Administration.Parts(
                        replication,
                        writer,
                        bodies,
                        services,
                        new ReplicatedAccounts(replication.served(), writer, logins),
                        security,
                        new CoordinatorAdmin(
                                coordinator, bus, new CoordinatorState(replication.served(), writer::catchUp)),
                        tail,
                        history,
                        status(
                                replication,
                                bus,
                                Health.of(replication, bus, security, blobs, roles, listeners, services),
                                notifier,
                                sessions,
                                () -> ports(replication, listeners, busAddress)),
                        roles,
                        bus::omitEvent,
                        node::ends),
                sources);
        closing.add("waiting logins", logins::stop);
        return listeners;
    }

    private PasswordLogins logins(Replication replication, OperationWriter writer, PasswordLogins.Policy policy) {
        return new PasswordLogins(
                replication.served(), writer, random, policy, replication.raft().dataLoss()::isImportDue);
    }

    private PositionNotifier notifier(Replication replication) {
        ExecutorService tellers = Executors.newVirtualThreadPerTaskExecutor();
        // On a front end they may be waiting for a replica that is gone.
        closing.add(
                "notifier",
                () -> Closing.stop("notifications", tellers, config.raft().rpcTimeout()));
        PositionNotifier notifier = new PositionNotifier(replication.served(), tellers);
        cutFeed(notifier);
        return notifier;
    }

    private Listeners listeners(
            Replication replication,
            OperationWriter writer,
            MailServices services,
            NodeSecurity security,
            Sessions sessions)
            throws Exception {
        return Listeners.prepare(
                config,
                closing,
                security.tls(),
                clusterTime(replication),
                new Listeners.Services(
                        services,
                        security.authenticator(),
                        security.tokens(),
                        around(replication),
                        sessions,
                        writer::isolation,
                        security.blocking(),
                        security.jmapTls()));
    }

    private NodeStatus status(
            Replication replication,
            ClusterBus bus,
            Health health,
            PositionNotifier notifier,
            Sessions sessions,
            Supplier<Map<String, Integer>> ports) {
        Happenings happenings = closing.add(
                "happenings", new Happenings(() -> replication.raft().status().leader(), bus::health, clock));
        happenings.watch(replication.membership());
        bus.listen(happenings);
        relay.onPublished(happenings::published);
        Vitals vitals = new Vitals(
                replication.raft().rpc(), replication.membership(), health, bus::peers, sessions, config, ticker);
        return new NodeStatus(
                replication.membership(),
                replication.raft(),
                bus,
                notifier,
                sessions,
                new ServiceStatus(clock, config.reads().serveReadsWhenIsolated()),
                vitals,
                happenings,
                ports);
    }

    private History history(Replication replication, ClusterBus bus, Sessions sessions) {
        History.Parts parts = new History.Parts(
                replication.store()::deliveries,
                config.cluster().replica() == ReplicaKind.NONE,
                sessions::count,
                () -> replication.raft().readiness().now().isolation().isEmpty());
        History history = new History(parts, sources);
        bus.listen(history);
        relay.onPublished(history::published);
        return history;
    }

    private JmapService.Cluster around(Replication replication) {
        return new JmapService.Cluster(
                replication.node(),
                replication.raft().rpc(),
                () -> replication.raft().log().status().leader(),
                () -> replication.raft().readiness().now().cutOffFor(),
                config.cluster().advertiseAddr(),
                // Clients of a front end may not reach the replicas.
                config.jmap().redirectWrites() && config.cluster().replica() != ReplicaKind.NONE);
    }

    private Map<String, Integer> ports(Replication replication, Listeners listeners, HostPort busAddress) {
        Map<String, Integer> ports = listeners.ports();
        ports.put(
                "rpc",
                replication.raft().address(config.cluster().advertiseAddr()).port());
        ports.put("gossip", replication.membership().boundPort());
        ports.put("bus", busAddress.port());
        return ports;
    }

    /** The same sources with the cluster's clock in place of this machine's. */
    private Sources clusterTime(Replication replication) {
        return new Sources(replication.clock(), ticker, random);
    }

    private ClusterClock clusterClock(GossipMembership membership, RaftNode raft, Store store) {
        return closing.add(
                "cluster clock",
                new ClusterClock(
                        clock,
                        ticker,
                        membership,
                        raft.rpc(),
                        config.raft().rpcTimeout(),
                        () -> raft.status().voters(),
                        () -> store.read(MailReads::time)));
    }

    private OperationWriter writer(Replication replication) {
        OperationWriter.Times times = new OperationWriter.Times(
                config.raft().commitTimeout(), config.raft().rpcTimeout());
        ReplicatedLog replicated = replication.raft().log();
        OperationWriter writer = closing.add(
                "writer",
                new OperationWriter(
                        replicated,
                        replication.raft().rpc(),
                        replication.node(),
                        replication.served(),
                        times,
                        clusterTime(replication)));
        closing.add(
                "log format",
                new FormatKeeper(
                        LogFormats.CURRENT, replication.membership(), replicated, replication.served(), writer));
        closing.add("jobs", new JobKeeper(replicated, replication.served(), writer));
        writer.onCommitted(relay::committed);
        return writer;
    }

    private Roles roles(Replication replication, OperationWriter writer, NodeSecurity security) {
        Roles.Parts parts =
                new Roles.Parts(replication.membership(), replication.served(), writer, clusterTime(replication));
        Roles roles = closing.add("roles", new Roles(parts, config.cluster().roles()));
        roles.add(AccountPurge.ofObjects(replication.served()));
        roles.add(AccountPurge.ofChanges(replication.served()));
        roles.add(ClusterTotals.task(replication.served()));
        security.join(roles);
        return roles;
    }

    private NodeSecurity security(
            Replication replication, OperationWriter writer, ClusterBus bus, PasswordLogins logins, Sessions sessions)
            throws IOException {
        NodeSecurity.Parts parts = new NodeSecurity.Parts(
                replication.served(),
                writer,
                replication.raft().log(),
                replication.raft().rpc(),
                replication.membership(),
                bus,
                replication.secrets(),
                replication.secret(),
                logins,
                sessions);
        return NodeSecurity.start(config, closing, parts, relay, clusterTime(replication));
    }

    /** To be called after the pushers are made: once the others hear of its coordinator, they leave this node its accounts. */
    private ClusterCoordinator useCoordinator(
            Replication replication, OperationWriter writer, ClusterBus bus, NodeCertificate tls, HostPort busAddress) {
        StoredRows rows = new StoredRows(
                replication.served(),
                writer,
                replication.raft().log(),
                config.cluster().replica() != ReplicaKind.NONE,
                replication.raft().readiness());
        ClusterCoordinator.Surroundings around = new ClusterCoordinator.Surroundings(
                replication.membership(), replication.raft().rpc(), busAddress, tls, sources, threads);
        return ClusterCoordinator.start(config.coordinator(), around, bus, rows, replication.secrets(), closing);
    }

    private static void cutFeed(PositionNotifier notifier) {
        String cut = System.getProperty(CUT_FEED, "");
        if (!cut.isEmpty()) {
            log.warn("feed {} is cut by the system property {}: for system tests only", cut, CUT_FEED);
            notifier.cut(Feed.valueOf(cut.toUpperCase(Locale.ROOT)));
        }
    }
}
