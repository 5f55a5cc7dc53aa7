package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.ThreadId;
import dev.agora.core.runtime.Workspace;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Tells whether all or some messages of a thread have a flag. A thread is looked at once, however many of its messages ask, and takes a bit for each of its
 * flags. Confined to its query.
 */
final class ThreadFlags {
    private static final int FLAG_OCTETS = 2048;
    private static final int THREAD_OCTETS = 4;

    private final BiConsumer<ThreadId, Consumer<EmailObject>> threads;
    private final Workspace workspace;
    private final Roaring64Bitmap known = new Roaring64Bitmap();
    private final Map<String, Holders> byFlag = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** The threads in which some messages have a flag, and those in which all have it. */
    private record Holders(Roaring64Bitmap some, Roaring64Bitmap all) {}

    /** {@code threads} visits the messages of a thread. */
    ThreadFlags(BiConsumer<ThreadId, Consumer<EmailObject>> threads, Workspace workspace) {
        this.threads = threads;
        this.workspace = workspace;
    }

    boolean allHave(ThreadId thread, String flag) {
        return holders(thread, flag)
                .filter(holders -> holders.all.contains(thread.value()))
                .isPresent();
    }

    boolean someHave(ThreadId thread, String flag) {
        return holders(thread, flag)
                .filter(holders -> holders.some.contains(thread.value()))
                .isPresent();
    }

    private Optional<Holders> holders(ThreadId thread, String flag) {
        if (!known.contains(thread.value())) {
            known.addLong(thread.value());
            learn(thread);
        }
        return Optional.ofNullable(byFlag.get(flag));
    }

    private void learn(ThreadId thread) {
        int[] emails = {0};
        Map<String, Integer> counts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        threads.accept(thread, email -> {
            emails[0]++;
            for (String flag : email.flags()) {
                byFlag.computeIfAbsent(flag, _ -> newHolders());
                counts.merge(flag, 1, Integer::sum);
            }
        });
        workspace.take((long) THREAD_OCTETS * counts.size());
        counts.forEach((flag, count) -> {
            Holders holders = Objects.requireNonNull(byFlag.get(flag));
            holders.some.addLong(thread.value());
            if (count == emails[0]) {
                holders.all.addLong(thread.value());
            }
        });
    }

    private Holders newHolders() {
        workspace.take(FLAG_OCTETS);
        return new Holders(new Roaring64Bitmap(), new Roaring64Bitmap());
    }
}
