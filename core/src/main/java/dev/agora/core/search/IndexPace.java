package dev.agora.core.search;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Decides how long {@link MailSearch} rests between two portions while mail comes in, by the machine's load. Stateless. */
final class IndexPace {
    /** How much longer than a portion took it rests in busy times: the index takes a tenth of one processor then. */
    private static final int BUSY_REST = 9;
    /** With more idle processors than these, the index need not rest. */
    private static final int SPARE_PROCESSORS = 2;

    /** With this part of all processors in use, the index would take its time from the mail that comes in. */
    private static final double FULL_LOAD = 0.75;

    /** A portion costs several times more when it is saved than when it is read. With one every two seconds, the index took a twelfth of a busy node. */
    private static final Duration REST_AT_FULL_LOAD = Duration.ofSeconds(15);

    private IndexPace() {}

    static Duration restAfter(Duration portion) {
        double load =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
        return restAfter(portion, load, Runtime.getRuntime().availableProcessors());
    }

    /** How long to rest in busy times. {@code load} is the share of all processors in use, and negative when it is not known. */
    static Duration restAfter(Duration portion, double load, int processors) {
        if (load > FULL_LOAD) {
            return REST_AT_FULL_LOAD;
        }
        return load >= 0 && (1 - load) * processors > SPARE_PROCESSORS
                ? Duration.ZERO
                : portion.multipliedBy(BUSY_REST);
    }
}
