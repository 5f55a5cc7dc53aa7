package dev.agora.core.gossip;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says whom this node waits for when it has seeds and sees nobody, and what is at each seed instead: after 5 seconds, then once a minute.
 * Confined to the gossip lane; a thread of its own looks at the seeds.
 */
final class Loneliness {
    private static final Logger log = LoggerFactory.getLogger(Loneliness.class);
    private static final long FIRST_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long NEXT_NANOS = Duration.ofMinutes(1).toNanos();

    private final List<Seed> seeds;
    private final SeedProbe probe;
    private long sayNanos;
    private boolean alone = true;
    /** Published to whoever reads the status; empty while somebody is seen. */
    private volatile String words = "";

    Loneliness(List<Seed> seeds, SeedProbe probe, long nowNanos) {
        this.seeds = seeds;
        this.probe = probe;
        this.sayNanos = nowNanos + FIRST_NANOS;
    }

    void observe(int livePeers, boolean onlySelf, long nowNanos) {
        if (seeds.isEmpty()) {
            return;
        }
        if (livePeers > 0) {
            alone = false;
            words = "";
            return;
        }
        if (!alone) {
            alone = true;
            sayNanos = nowNanos + FIRST_NANOS;
        }
        if (sayNanos - nowNanos > 0) {
            return;
        }
        sayNanos = nowNanos + NEXT_NANOS;
        if (onlySelf) {
            say("the seeds " + seeds + " name only this node itself; it waits for others to come");
        } else {
            Thread.ofVirtual().name("gossip-seeds").start(this::tell);
        }
    }

    private void tell() {
        say("it waits for " + seeds.stream().map(probe::describe).collect(Collectors.joining(", ")));
    }

    private void say(String why) {
        words = why;
        log.warn("sees nobody; {}", why);
    }

    /** Why this node sees nobody, as it was said last; empty while it sees somebody. Safe for all threads. */
    String words() {
        return words;
    }
}
