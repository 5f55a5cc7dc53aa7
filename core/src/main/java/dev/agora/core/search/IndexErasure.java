package dev.agora.core.search;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.apache.lucene.util.IORunnable;
import org.apache.lucene.util.IOSupplier;
import org.apache.lucene.util.ThreadInterruptedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the words of deleted mail off the disk. It compares the index with the store, because the log of changes says nothing of a deleted account, and has forgotten
 * what went while this node was away for long. That may take hours, so it begins again after a restart or a failure. Runs on the lane of the index.
 */
final class IndexErasure {
    private static final Logger log = LoggerFactory.getLogger(IndexErasure.class);
    private static final Duration REST = Duration.ofSeconds(1);
    private static final Duration REST_AFTER_FAILURES = Duration.ofHours(6);

    /** Exists while an erasure is under way. */
    private final Path mark;

    private final Path folder;
    private final Store store;
    private final Lane lane;
    private final IOSupplier<WordIndex> index;
    private final Consumer<AccountId> removed;

    /** One failure in this time is tried again at once. */
    private final Repeats failures = new Repeats(REST_AFTER_FAILURES);

    /** Tells {@code removed} of each account that it takes out. */
    IndexErasure(Path folder, Store store, Lane lane, IOSupplier<WordIndex> index, Consumer<AccountId> removed) {
        this.mark = folder.resolve("erasing");
        this.folder = folder;
        this.store = store;
        this.lane = lane;
        this.index = index;
        this.removed = removed;
    }

    /** Begins again if the last process did not come to the end. */
    void resume() {
        if (Files.exists(mark)) {
            begin();
        }
    }

    /** Returns when the mark is on the disk; for all threads. */
    void begin() {
        attempt(() -> {
            Files.createDirectories(folder);
            DurableFiles.replace(mark, new byte[0]);
            after(Duration.ZERO, () -> {
                WordIndex open = index.get();
                open.show();
                compare(open, open.accounts().iterator());
            });
        });
    }

    /** One account with each task, so that searches get their turn. */
    private void compare(WordIndex open, Iterator<AccountId> accounts) throws IOException {
        if (accounts.hasNext()) {
            removeGone(open, accounts.next());
            after(Duration.ZERO, () -> compare(open, accounts));
        } else {
            open.dropRemoved();
            finish(open);
        }
    }

    private void removeGone(WordIndex open, AccountId account) throws IOException {
        Optional<StoredAccount> stored = store.read(reads -> reads.account(account));
        if (stored.isEmpty()) {
            open.remove(account);
            removed.accept(account);
            return;
        }
        // After a power cut the store may lack the newest messages, until a leader has it apply them again.
        long newest = stored.get().counters().email();
        Iterator<List<EmailId>> portions = open.emails(account)
                .filter(email -> email.value() <= newest)
                .gather(Gatherers.windowFixed(Portion.SIZE))
                .iterator();
        while (portions.hasNext()) {
            List<EmailId> indexed = portions.next();
            Set<EmailId> gone = new HashSet<>(indexed);
            store.read(reads -> reads.messages(account).emails(indexed)).forEach(kept -> gone.remove(kept.id()));
            for (EmailId email : gone) {
                open.remove(account, email);
            }
        }
    }

    private void finish(WordIndex open) throws IOException {
        if (!open.isOpen()) {
            throw new IOException("the index was closed after a failure");
        }
        if (open.isDropping()) {
            after(REST, () -> finish(open));
        } else {
            open.save();
            open.show();
            Files.deleteIfExists(mark);
        }
    }

    private void after(Duration rest, IORunnable step) {
        var _ = lane.after(rest, () -> attempt(step));
    }

    private void attempt(IORunnable step) {
        try {
            step.run();
        } catch (ClosedByInterruptException | ThreadInterruptedException stopping) {
            log.debug("the node stops, and erases words of deleted mail after its next start", stopping);
        } catch (IOException | UncheckedIOException | IllegalStateException | InternalError failed) {
            log.warn("words of deleted mail stay in the search index, it is tried again: {}", failed.toString());
            var _ = lane.after(failures.next() > 0 ? REST : REST_AFTER_FAILURES, this::begin);
        }
    }
}
