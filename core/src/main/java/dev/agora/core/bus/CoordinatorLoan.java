package dev.agora.core.bus;

import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.EventReporter;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.TlsMaterial;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The resources of this node that a coordinator may use.
 *
 * @param node this node
 * @param localAddress where this node's coordinator transport listens, with a real port
 * @param peers gives the present peers
 * @param tls gives what TLS between nodes takes at present, empty in a cluster without a key
 * @param clock wall clock
 * @param reporter where the coordinator reports to, that of the bus
 * @param threads timers and workers
 */
public record CoordinatorLoan(
        NodeId node,
        HostPort localAddress,
        Supplier<List<PeerAddress>> peers,
        Supplier<Optional<TlsMaterial>> tls,
        WallClock clock,
        EventReporter reporter,
        CoordinatorThreads threads) {
    /**
     * The live peers of a node. A member whose bus does not run yet, or that still copies the data, is not missed: it connects when it opens its coordinator. Only a node that starts itself is told of
     * such members, so that nodes which start together dial each other.
     */
    public static Supplier<List<PeerAddress>> peersOf(Membership membership) {
        return () -> {
            MembershipView view = membership.view();
            return view.livePeers().stream()
                    .filter(member -> !isStarting(member) || isStarting(view.self()))
                    .filter(member -> member.metadata().bus().port() > 0)
                    .map(CoordinatorLoan::address)
                    .toList();
        };
    }

    private static boolean isStarting(Member member) {
        return member.metadata().coordinator().code() == CoordinatorState.Code.STARTING
                || member.metadata().sitsOutSwitches();
    }

    private static PeerAddress address(Member member) {
        HostPort bus = member.metadata().bus();
        return new PeerAddress(member.id().value(), bus.host(), bus.port());
    }
}
