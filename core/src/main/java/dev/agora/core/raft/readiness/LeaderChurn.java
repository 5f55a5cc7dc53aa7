package dev.agora.core.raft.readiness;

import dev.agora.core.raft.readiness.Hindrance.Kind;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Notices that leaders come and go and mail does not get through, although there is a leader at most moments. A setback is a write that this node gave up, or the loss of
 * its majority. Setbacks under three leaders in a row are a hindrance; one outage, however long, is not. Confined to the raft lane; {@link #setBack} is for all threads.
 */
public final class LeaderChurn {
    /** So long without a setback ends a series. By default a write is given up after 12 s at most. */
    static final Duration CALM = Duration.ofSeconds(15);

    private static final int LEADERS = 3;
    private static final String REASON =
            "the leader changes again and again, and writes fail; look at the voters' disks and the links between"
                    + " them, or raise raft.election-timeout";

    private final ReadinessBoard readiness;
    private final Ticker ticker;
    private final AtomicBoolean isSetBack = new AtomicBoolean();

    /** The terms of the series that had a setback: how many, and the last one. */
    private int terms;

    private long lastTerm;
    private long lastNanos;

    /** Reports to {@code readiness}, and hears there of a lost majority. */
    public LeaderChurn(ReadinessBoard readiness, Ticker ticker) {
        this.readiness = readiness;
        this.ticker = ticker;
        readiness.listen(now -> {
            if (now.has(Kind.NO_MAJORITY)) {
                isSetBack.set(true);
            }
        });
    }

    /** This node has given up a write. */
    public void setBack() {
        isSetBack.set(true);
    }

    /** Takes a look, each heartbeat. A setback while nobody leads counts for the next leader, so that failed elections add nothing. */
    public void look(boolean isLed, long term) {
        long now = ticker.nanos();
        if (terms > 0 && now - lastNanos >= CALM.toNanos()) {
            terms = 0;
            readiness.clear(Kind.CHANGING_LEADERS);
        }
        if (!isLed || !isSetBack.getAndSet(false)) {
            return;
        }
        if (terms == 0 || term != lastTerm) {
            terms++;
        }
        lastTerm = term;
        lastNanos = now;
        if (terms >= LEADERS) {
            readiness.hinder(Kind.CHANGING_LEADERS, REASON);
        }
    }
}
