package dev.agora.distribution.faults;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What one run of a fault came to.
 *
 * @param seed repeats the run's choices
 * @param acknowledged mails acknowledged during the run
 * @param denials mail refused for good, and right passwords called wrong
 * @param markedNanos when the harm began, or ended if it stopped all nodes; by the system's ticker
 * @param first time to the next 250; empty when none came
 * @param recovery time until all nodes showed all that was promised; empty when they never did
 * @param said the decisive log line of a node; empty text when there was none
 * @param told what exactly was done, where that was a matter of chance
 * @param problems what else went wrong
 */
record Outcome(
        String fault,
        long seed,
        int acknowledged,
        Audit audit,
        List<String> denials,
        long markedNanos,
        Optional<Duration> first,
        Optional<Duration> recovery,
        String said,
        String told,
        List<String> problems) {
    /** Whether the cluster kept what it acknowledged, denied no user, and came back. */
    boolean isKept() {
        return audit.isClean() && denials.isEmpty() && problems.isEmpty() && first.isPresent() && recovery.isPresent();
    }
}
