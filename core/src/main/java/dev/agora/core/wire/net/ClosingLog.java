package dev.agora.core.wire.net;

import dev.agora.core.runtime.Repeats;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why this node closes a client's connection. Thousands may end at once, so each reason is logged once a minute, with a count; a frequent reason hides
 * no rare one. Safe for all threads.
 */
public final class ClosingLog {
    private static final Logger log = LoggerFactory.getLogger(ClosingLog.class);
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Map<String, Repeats> reasons = new ConcurrentHashMap<>();

    private ClosingLog() {}

    /** Logs a closing. Up to its first colon or comma {@code reason} is one of a few fixed texts; details may follow. */
    public static void closed(long connection, InetAddress peer, String reason) {
        long times = reasons.computeIfAbsent(reason.split("[:,]", 2)[0], _ -> new Repeats(PAUSE))
                .next();
        if (times > 0) {
            log.info(
                    "connection {} of {} is closed ({} for this reason since the last such line): {}",
                    connection,
                    peer.getHostAddress(),
                    times,
                    reason);
        }
    }
}
