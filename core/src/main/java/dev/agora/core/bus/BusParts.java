package dev.agora.core.bus;

import dev.agora.core.crypto.DatagramSealer;
import dev.agora.core.membership.Membership;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Poll;
import dev.agora.core.runtime.Sources;

/**
 * The dependencies that the sending and the receiving half of the bus share.
 *
 * @param ticks the bus's timer, which rests while nothing is under way; code that gives it work must stir it
 */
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
