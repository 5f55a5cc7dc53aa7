package dev.agora.core.bus;

import dev.agora.core.crypto.DatagramSealer;
import dev.agora.core.membership.Membership;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Poll;
import dev.agora.core.runtime.Sources;

/** The dependencies that the sending and the receiving half of the bus share. Whoever changes what a tick looks at stirs {@code ticks}. */
record BusParts(
        BusSettings settings,
        Lane lane,
        Poll ticks,
        DatagramSealer sealer,
        Membership membership,
        Sources sources,
        BusCounters counters) {
    long nanos() {
        return sources.ticker().nanos();
    }
}
