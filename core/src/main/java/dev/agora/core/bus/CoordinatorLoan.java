package dev.agora.core.bus;

import dev.agora.core.membership.Membership;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.EventReporter;
import dev.agora.spi.TlsMaterial;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The resources of this node that a coordinator may use.
 *
 * @param node this node
 * @param localAddress where this node's coordinator transport listens, with a real port
 * @param membership where the peers come from
 * @param tls gives what TLS between nodes takes at present, empty in a cluster without a key
 * @param clock wall clock
 * @param reporter where the coordinator reports to, that of the bus
 * @param threads timers and workers
 */
public record CoordinatorLoan(
        NodeId node,
        HostPort localAddress,
        Membership membership,
        Supplier<Optional<TlsMaterial>> tls,
        WallClock clock,
        EventReporter reporter,
        CoordinatorThreads threads) {}
