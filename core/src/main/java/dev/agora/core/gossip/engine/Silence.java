package dev.agora.core.gossip.engine;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * What this node itself knows of a peer's silence.
 *
 * @param phi how unlikely it is: -log10 of its probability for a peer that lives
 * @param missedProbes pings since the last sign of life that neither the peer nor a helper answered
 * @param crashEvidence whether a connection to it broke since then
 * @param sinceSign time since the last sign of life
 * @param roundTrip the last measured one
 * @param ownDoubt how much this node doubted itself, from 0 to 8: its limits were stretched by 1 more than that
 */
public record Silence(
        double phi,
        int missedProbes,
        boolean crashEvidence,
        Duration sinceSign,
        Optional<Duration> roundTrip,
        int ownDoubt) {
    /** In words, for the log. */
    @Override
    public String toString() {
        String last = roundTrip
                .map(time -> ", last round trip " + time.toMillis() + " ms")
                .orElse("");
        return String.format(
                        Locale.ROOT,
                        "phi %.1f, %d missed probes, silent for %d ms",
                        phi,
                        missedProbes,
                        sinceSign.toMillis())
                + last
                + (crashEvidence ? ", a connection to it broke" : "")
                + (ownDoubt == 0 ? "" : ", own doubt " + ownDoubt);
    }
}
