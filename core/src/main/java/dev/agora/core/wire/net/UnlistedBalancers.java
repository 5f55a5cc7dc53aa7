package dev.agora.core.wire.net;

import dev.agora.core.runtime.RecentTrouble;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.AddressRanges;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator of a balancer that sends the PROXY protocol to a server that does not expect it (ADR 138). Any stranger can send such a
 * header too. So it is a trouble only from a private address, and only until that address sends something else. Safe for all threads.
 */
final class UnlistedBalancers {
    private static final Logger log = LoggerFactory.getLogger(UnlistedBalancers.class);
    private static final AddressRanges OWN_NETWORKS = AddressRanges.parse(List.of(
            "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "::1", "fc00::/7"));

    private final RecentTrouble trouble;
    private final Repeats strangers = new Repeats(Duration.ofMinutes(1));
    private volatile String remedy = "have it send none to this port"; // Published to the event loops.
    private volatile @Nullable InetAddress suspect; // Of the trouble; published to the other event loops.

    UnlistedBalancers(Ticker ticker) {
        this.trouble = new RecentTrouble(log, ticker);
    }

    /** Names the setting that lists the balancers of this server. */
    void belongIn(String setting) {
        remedy = "add it to " + setting;
    }

    /** A connection to a listener began with a header. */
    void sentHeader(String listener, InetAddress peer) {
        String words = "connections of " + peer.getHostAddress() + " to " + listener
                + " are closed for an unexpected header of the PROXY protocol; if you have set up a balancer there to send it, "
                + remedy;
        if (OWN_NETWORKS.contains(peer)) {
            suspect = peer;
            trouble.note(words);
        } else if (strangers.next() > 0) {
            log.info("{}", words);
        }
    }

    /** A connection began without one. A balancer sends it always, so this address only hides strangers, or has been mended. */
    void sentNone(InetAddress peer) {
        if (peer.equals(suspect)) {
            suspect = null;
        }
    }

    /** Cause and remedy; empty when all is well. */
    Optional<String> trouble() {
        return suspect == null ? Optional.empty() : trouble.words();
    }
}
