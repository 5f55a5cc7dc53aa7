package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.ThreadId;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Tells whether all or some messages of a thread have a flag. A thread is looked at once, however many of its messages ask, and takes a bit for each of its
 * flags. Confined to its query.
 */
final class ThreadFlags {
    private static final int FLAG_OCTETS = 2048;
    private static final int THREAD_OCTETS = 4;

    private final BiConsumer<Set<ThreadId>, Consumer<EmailObject>> threads;
    private final Workspace workspace;
    private final Roaring64Bitmap known = new Roaring64Bitmap();
    private final Map<String, Holders> byFlag = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** Messages whose threads are read together. */
    private List<EmailObject> expected = List.of();

    /** Of the first message of the thread that is being read: only these can be flags that all have. */
    private Set<String> firstFlags = Set.of();

    /** The threads in which some messages have a flag, and those in which all have it. */
    private record Holders(Roaring64Bitmap some, Roaring64Bitmap all) {}

    /** {@code threads} visits the messages of threads, one thread after another. */
    ThreadFlags(BiConsumer<Set<ThreadId>, Consumer<EmailObject>> threads, Workspace workspace) {
        this.threads = threads;
        this.workspace = workspace;
    }

    /** Says of which messages the next questions will be. */
    void expect(List<EmailObject> emails) {
        expected = emails;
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
            Set<ThreadId> unknown = Stream.concat(
                            Stream.of(thread), expected.stream().map(EmailObject::thread))
                    .filter(other -> !known.contains(other.value()))
                    .collect(Collectors.toSet());
            threads.accept(unknown, this::learn);
        }
        return Optional.ofNullable(byFlag.get(flag));
    }

    private void learn(EmailObject email) {
        Turns.next();
        long thread = email.thread().value();
        boolean isFirst = !known.contains(thread);
        known.addLong(thread);
        for (String flag : email.flags()) {
            Holders holders = byFlag.computeIfAbsent(flag, _ -> newHolders());
            if (!holders.some.contains(thread)) {
                workspace.take(THREAD_OCTETS);
                holders.some.addLong(thread);
            }
            if (isFirst) {
                holders.all.addLong(thread);
            }
        }
        if (isFirst) {
            firstFlags = email.flags();
        }
        for (String flag : firstFlags) {
            if (!email.flags().contains(flag)) {
                Objects.requireNonNull(byFlag.get(flag)).all.removeLong(thread);
            }
        }
    }

    private Holders newHolders() {
        workspace.take(FLAG_OCTETS);
        return new Holders(new Roaring64Bitmap(), new Roaring64Bitmap());
    }
}
