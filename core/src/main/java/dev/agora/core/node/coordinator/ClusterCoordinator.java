package dev.agora.core.node.coordinator;

import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.CoordinatorLoader;
import dev.agora.core.bus.CoordinatorLoan;
import dev.agora.core.bus.CoordinatorThreads;
import dev.agora.core.bus.switching.CoordinatorFields;
import dev.agora.core.bus.switching.CoordinatorMaker;
import dev.agora.core.bus.switching.CoordinatorProbe;
import dev.agora.core.bus.switching.CoordinatorRows;
import dev.agora.core.bus.switching.CoordinatorSwitch;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.keys.NodeCertificate;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.spi.PeerAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Wires a node's coordinator: the plug-ins, their resources, and the switch that follows the cluster's choice. */
public record ClusterCoordinator(CoordinatorMaker maker, CoordinatorSwitch follower, Surroundings around) {
    /** Node id of the sending end of a probe: no node of a cluster bears it. */
    private static final NodeId PROBE_SENDER = new NodeId(Integer.MAX_VALUE);

    /** The parts of the node that a coordinator needs besides the bus. */
    public record Surroundings(
            Membership membership,
            NodeRpc rpc,
            HostPort busAddress,
            NodeCertificate certificate,
            Sources sources,
            CoordinatorThreads threads) {}

    /**
     * Finds the plug-ins, then opens what the cluster's value, an override or the node's own settings say.
     *
     * @throws dev.agora.spi.CoordinatorException when the settings name one that cannot be made
     */
    public static ClusterCoordinator start(
            CoordinatorConfig config,
            Surroundings around,
            ClusterBus bus,
            CoordinatorRows rows,
            SecretSealer secrets,
            Closing closing) {
        CoordinatorLoader loader = CoordinatorListing.find();
        loader.warnOfBroken();
        CoordinatorLoan loan = new CoordinatorLoan(
                around.membership.view().self().id(),
                around.busAddress,
                CoordinatorLoan.peersOf(around.membership),
                () -> Optional.of(around.certificate.get()),
                around.sources.clock(),
                bus.reporter(),
                around.threads);
        CoordinatorMaker maker = new CoordinatorMaker(loader, loan, config);
        CoordinatorSwitch.Parts parts =
                new CoordinatorSwitch.Parts(bus, around.membership, around.rpc, rows, around.sources.ticker());
        CoordinatorSwitch follower =
                closing.add("coordinator switch", new CoordinatorSwitch(parts, maker, new CoordinatorFields(secrets)));
        bus.listen(follower);
        follower.start();
        return new ClusterCoordinator(maker, follower, around);
    }

    /** A probe of a value, with ports of its own. @throws IOException when no port is free */
    public CoordinatorProbe probe() throws IOException {
        PeerAddress receiver = end(maker.loan().node());
        PeerAddress sender = end(PROBE_SENDER);
        CoordinatorProbe.Loans loans = new CoordinatorProbe.Loans(loan(receiver, sender), loan(sender, receiver));
        return new CoordinatorProbe(maker, loans, around.sources);
    }

    private CoordinatorLoan loan(PeerAddress end, PeerAddress other) {
        CoordinatorLoan lent = maker.loan();
        return new CoordinatorLoan(
                new NodeId(end.nodeId()),
                new HostPort(end.host(), end.port()),
                () -> List.of(other),
                lent.tls(),
                lent.clock(),
                new QuietReporter("coordinator test"),
                lent.threads());
    }

    /** A free port on the loopback address, which each node's certificate has. */
    private static PeerAddress end(NodeId node) throws IOException {
        return new PeerAddress(node.value(), "127.0.0.1", BusPort.free());
    }

    /** The fields of a value as they may be shown. */
    public Map<String, String> shown(String type, Map<String, String> fields) {
        return CoordinatorListing.withoutSecrets(type, fields, maker.loader());
    }
}
