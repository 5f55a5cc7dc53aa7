package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.ThreadId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Tells whether all or some messages of a thread have a flag. A thread is looked at once, however many of its messages ask. Confined to its query. */
final class ThreadFlags {
    private final Function<ThreadId, List<EmailObject>> threads;
    private final Map<ThreadId, Tally> tallies = new HashMap<>();

    /** The number of a thread's messages, and of those with each flag. */
    private record Tally(int emails, Map<String, Integer> flags) {}

    ThreadFlags(Function<ThreadId, List<EmailObject>> threads) {
        this.threads = threads;
    }

    boolean allHave(ThreadId thread, String flag) {
        Tally tally = tally(thread);
        return tally.flags.getOrDefault(flag, 0) == tally.emails;
    }

    boolean someHave(ThreadId thread, String flag) {
        return tally(thread).flags.containsKey(flag);
    }

    private Tally tally(ThreadId thread) {
        return tallies.computeIfAbsent(thread, _ -> {
            List<EmailObject> emails = threads.apply(thread);
            Map<String, Integer> flags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            emails.forEach(email -> email.flags().forEach(flag -> flags.merge(flag, 1, Integer::sum)));
            return new Tally(emails.size(), flags);
        });
    }
}
