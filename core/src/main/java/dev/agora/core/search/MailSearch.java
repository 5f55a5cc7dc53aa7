package dev.agora.core.search;

import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.SoleTask;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.UncaughtFailures;
import dev.agora.core.store.ChangeListener;
import dev.agora.core.store.Store;
import dev.agora.core.store.StoreClosedException;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.IndexNotFoundException;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.util.IOConsumer;
import org.apache.lucene.util.ThreadInterruptedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds messages by their words. The index follows the account that is searched up to its state of that moment; the others it follows as soon as little mail
 * comes in. An index that is missing or damaged is made anew from the store. Its lane owns all but what searching threads call, and {@link #changed}.
 */
public final class MailSearch implements WordSearch, ChangeListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MailSearch.class);
    private static final Duration BETWEEN_CHECKS = Duration.ofDays(7);
    /** A node that starts has other things to do. */
    private static final Duration START = Duration.ofSeconds(10);

    private static final Duration REST = Duration.ofSeconds(1);
    private static final Duration REST_AFTER_FAILURES = Duration.ofMinutes(1);
    /** So long after the last failure, a portion that is read ends the trouble. A busy node may take hours to catch up. */
    private static final Duration CALM = REST_AFTER_FAILURES.multipliedBy(2);

    private static final Duration BETWEEN_SAVES = Duration.ofMinutes(1);
    /** A portion ends early after this time, because all accounts share the lane and a sender decides how long a message takes. */
    private static final Duration LONGEST_PORTION = Duration.ofMillis(100);

    private final Path folder;
    private final Store store;
    private final MessageSource source;
    private final Lane lane = new Lane("search");
    private final SoleTask showing = new SoleTask(lane, () -> write(WordIndex::show));
    private final Ticker ticker = Ticker.system();
    /** Accounts that changed since the lane looked last; the applying thread adds to them. */
    private final Set<AccountId> changed = ConcurrentHashMap.newKeySet();
    /** Accounts whose mail may not be in. */
    private final SequencedSet<AccountId> waiting = new LinkedHashSet<>();
    /** Whether those that have not changed since the start were among them too. */
    private boolean isBegun;

    /** Up to where the index was when an account was searched: while nothing changes, the next search need not wait for the lane. */
    private final Map<AccountId, Position> searched = new ConcurrentHashMap<>();
    /** Up to where the index has all messages, as far as this process has seen; on its way there it lacks those that changed meanwhile. */
    private final Map<AccountId, Position> complete = new HashMap<>();

    /** The last search of each account that waits for the index. The next one waits for it, so an account has one turn on the lane. */
    private final Map<AccountId, CompletableFuture<Void>> asked = new ConcurrentHashMap<>();

    /** A search that fails has the index checked, which reads all of it. */
    private final Repeats suspicions = new Repeats(Duration.ofHours(1));

    private final Repeats failures = new Repeats(Duration.ofHours(1));
    private final Quarantine quarantine;
    private final LongTexts longTexts;
    private final UnreadMail unread;
    private final IndexErasure erasure;
    private final Lane checks = new Lane("search-check");

    /** Published to searching threads; null until it was needed. */
    private volatile @Nullable WordIndex index;

    /** Set by a repeated failure of the disk, until all mail is in or {@link #CALM} has passed. Published to the health checks. */
    private volatile Optional<String> trouble = Optional.empty();

    private long failedNanos;

    /** Published to the lane. */
    private volatile BooleanSupplier isShortOfSpace = () -> false;

    /** An index in a folder of its own, opened when it is needed first. */
    public MailSearch(Path folder, Store store, MessageSource source) {
        this(folder, store, source, START);
    }

    /** The same, which looks for mail that is not in after {@code start}. */
    MailSearch(Path folder, Store store, MessageSource source, Duration start) {
        this.folder = folder;
        this.store = store;
        this.source = source;
        this.quarantine = new Quarantine(folder);
        this.longTexts = new LongTexts(store, quarantine, lane);
        this.unread = new UnreadMail(store, source, quarantine, lane, searched::remove);
        this.erasure = new IndexErasure(folder, store, lane, this::open, this::forget);
        var _ = lane.after(start, erasure::resume);
        var _ = lane.after(start, this::follow);
        var _ = lane.every(BETWEEN_SAVES, this::save);
        var _ = checks.every(BETWEEN_CHECKS, this::verify);
    }

    /** Deletes the files of a closed index. The folder stays, for it may be a link or a mount, and so does its {@link Quarantine}. */
    public static void discard(Path folder) throws IOException {
        if (DurableFiles.exists(folder)) {
            for (Path file : DurableFiles.entries(folder, "{segments,pending_segments,_}*")) {
                Files.delete(file);
            }
            DurableFiles.sync(folder);
        }
    }

    /** From now on, reads only the accounts that are searched while {@code isShort} says so: the backlog of an import would fill the disk. */
    public void spareSpaceWhile(BooleanSupplier isShort) {
        isShortOfSpace = isShort;
    }

    @Override
    public void changed(AccountId account, Set<ChangeType> types, Position position) {
        if (types.contains(ChangeType.EMAIL)) {
            changed.add(account);
        }
    }

    @Override
    public Optional<FoundEmails> find(AccountId account, Words words, Duration timeout) {
        return ask(account, timeout, open -> open.find(account, words));
    }

    @Override
    public TextHits holding(AccountId account, Words text, Duration timeout) {
        return ask(account, timeout, open -> open.holding(account, text))
                .or(() -> {
                    showing.plan(); // The search will ask again.
                    return askNow(begun -> begun.holdingOrMissing(account, text));
                })
                .orElse(TextHits.UNKNOWN);
    }

    @Override
    public Optional<String> trouble() {
        return trouble.map(reason -> "the search index stays behind, so searches are slow or fail: " + reason
                + ". Look at " + folder + " and its disk");
    }

    private <T> Optional<T> ask(AccountId account, Duration timeout, Function<WordIndex, T> question) {
        Position wanted = store.read(reads -> Portion.state(reads, account));
        Optional<T> known = wanted.equals(searched.get(account)) ? askNow(question) : Optional.empty();
        if (known.isPresent()) {
            return known;
        }
        CompletableFuture<Void> ready = new CompletableFuture<>();
        CompletableFuture<Void> before =
                Objects.requireNonNullElse(asked.put(account, ready), CompletableFuture.completedFuture(null));
        var _ = ready.whenComplete((_, _) -> asked.remove(account, ready));
        var _ = before.whenComplete((_, _) -> lane.execute(() -> bring(account, wanted, ready)));
        if (!Deadline.endsWithin(timeout, ready)) {
            return Optional.empty();
        }
        if (ready.isCompletedExceptionally()) {
            log.warn("mail cannot be searched: {}", ready.exceptionNow().toString());
            return Optional.empty();
        }
        return askNow(question);
    }

    /** Asks the index as it is; empty when there is none, or it was closed after a failure of the disk. */
    private <T> Optional<T> askNow(Function<WordIndex, T> question) {
        try {
            return Optional.ofNullable(index).map(question);
        } catch (AlreadyClosedException closed) {
            return Optional.empty();
        } catch (UncheckedIOException | IndexOutOfBoundsException | InternalError perhapsDamaged) {
            if (suspicions.next() > 0) {
                checks.execute(this::verify);
            }
            throw perhapsDamaged;
        }
    }

    /** Reads on, a portion at a time so that others get their turn, until the wanted position is in; also when nobody waits any more, as who asked asks again. */
    private void bring(AccountId account, Position wanted, CompletableFuture<Void> ready) {
        try {
            WordIndex open = open();
            if (wanted.isAfter(complete.getOrDefault(account, Position.NONE))
                    && !readPortion(open, account, () -> false).isLast()) {
                var _ = longTexts
                        .end(account)
                        .thenRun(() -> lane.execute(() -> bring(account, wanted, ready)))
                        .exceptionally(failed -> {
                            ready.completeExceptionally(failed);
                            return null;
                        });
                return;
            }
            open.show();
            searched.put(account, wanted);
            ready.complete(null);
        } catch (IOException | RuntimeException | Error failed) { // All later searches of the account wait for it.
            ready.completeExceptionally(failed);
        }
    }

    /** Reads on in an account; returns what it has read. A portion of large messages may fetch gigabytes, so {@code mustPause} is asked before each. */
    private Portion readPortion(WordIndex open, AccountId account, BooleanSupplier mustPause) throws IOException {
        long begun = ticker.nanos();
        Position from = open.position(account);
        if (longTexts.isUnderWay(account)) {
            return Portion.paused(from);
        }
        Position known = complete.getOrDefault(account, Position.NONE);
        Portion portion = store.read(reads -> Portion.of(
                reads,
                account,
                from,
                change -> !change.created().isAfter(known) || open.has(account, Portion.id(change))));
        // While the store lacks a change that the index has seen, that message may be missing though all was read.
        boolean isCurrent = open.saw(account, portion.state());
        for (EmailId email : portion.gone()) {
            open.remove(account, email);
        }
        for (StoredEmail email : portion.added()) {
            if (open.has(account, email.id())) {
                continue;
            }
            if (mustPause.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                return Portion.paused(from);
            }
            put(open, account, email);
            if (longTexts.isUnderWay(account)) {
                return Portion.paused(from);
            }
            if (isOverdue(begun) && !email.equals(portion.added().getLast())) {
                portion = portion.endingWith(email);
                break;
            }
        }
        if (portion.upTo().isAfter(from)) {
            open.reached(account, portion.upTo());
        }
        if (portion.isLast() && isCurrent) {
            complete.put(account, portion.upTo());
        }
        return portion;
    }

    /** Puts a message in, or begins to if it is long. */
    private void put(WordIndex open, AccountId account, StoredEmail email) throws IOException {
        Optional<MessageBytes> bytes = source.read(email);
        if (bytes.isEmpty()) {
            open.put(account, email.id(), email.content().received(), Optional.empty());
            log.warn("message {} of account {} is not searched until its bytes are here", email.id(), account);
            return;
        }
        UnparsedMail mail = UnparsedMail.of(store, account, email, bytes.get());
        if (mail.isLong()) {
            longTexts.begin(open, mail);
        } else {
            quarantine.put(open, mail, mail::text);
        }
    }

    private boolean isOverdue(long begunNanos) {
        return ticker.nanos() - begunNanos > LONGEST_PORTION.toNanos();
    }

    /** Reads some of the mail that is not in, so that the first search need not wait, and goes on: at once while little mail comes in, else later. */
    private void follow() {
        long applied = store.appliedIndex();
        long begun = ticker.nanos();
        CompletableFuture<Duration> rest;
        try {
            rest = !isShortOfSpace.getAsBoolean() && readSome()
                    ? longTexts.end().thenApply(_ -> restSince(begun, applied))
                    : CompletableFuture.completedFuture(REST);
        } catch (IOException | RuntimeException | Error failed) {
            rest = CompletableFuture.failedFuture(failed);
        }
        var _ = rest.exceptionally(this::restAfterFailure).thenAccept(time -> lane.after(time, this::follow));
    }

    private Duration restSince(long begunNanos, long appliedThen) {
        boolean isBusy = store.appliedIndex() != appliedThen;
        return isBusy ? IndexPace.restAfter(Duration.ofNanos(ticker.nanos() - begunNanos)) : Duration.ZERO;
    }

    private Duration restAfterFailure(Throwable thrown) {
        Throwable failed = Causes.unwrapped(thrown);
        switch (failed) {
            case StoreClosedException _, ThreadInterruptedException _, ClosedByInterruptException _ ->
                log.debug("the search index stays behind: {}", failed.getMessage());
            // An InternalError is a bad sector of a mapped file.
            case IOException _,
                    UncheckedIOException _,
                    UnavailableException _,
                    AlreadyClosedException _,
                    InternalError _ -> {
                log.warn("the search index stays behind: {}", Causes.words(failed));
                isBegun = false;
                failedNanos = ticker.nanos();
                boolean isRepeated = failures.next() == 0;
                if (isRepeated && !(failed instanceof UnavailableException)) { // The store has checks of its own.
                    trouble = Optional.of(Causes.words(failed));
                }
                return isRepeated ? REST_AFTER_FAILURES : REST;
            }
            default -> UncaughtFailures.report("search", failed);
        }
        return REST;
    }

    /** Reads a portion of the accounts that wait; whether there are more. */
    private boolean readSome() throws IOException {
        WordIndex open = index;
        if (open != null && open.isOpen()) {
            unread.look(open);
        }
        int read = 0;
        long begun = ticker.nanos();
        while (read < Portion.SIZE && !isOverdue(begun)) {
            AccountId account = next();
            if (account == null) {
                if (open != null && open.isOpen()) {
                    open.prepare();
                }
                trouble = Optional.empty();
                return false;
            }
            boolean hasMail = store.read(reads -> Portion.state(reads, account)).isAfter(Position.NONE);
            if (hasMail) {
                Portion portion = readPortion(open(), account, isShortOfSpace);
                trouble = trouble.filter(_ -> ticker.nanos() - failedNanos < CALM.toNanos());
                if (!portion.isLast()) {
                    changed.add(account); // Its turn comes again after those of all others.
                    return true;
                }
                read += portion.added().size();
            }
        }
        return true;
    }

    private @Nullable AccountId next() {
        if (!isBegun) {
            waiting.addAll(store.read(reads -> reads.ofEachAccount(StoredAccount::id)));
            isBegun = true;
        }
        if (waiting.isEmpty()) {
            changed.forEach(waiting::add);
            changed.removeAll(waiting);
        }
        return waiting.isEmpty() ? null : waiting.removeFirst();
    }

    /** Begins to take the words of deleted mail off the disk, and does not wait for it. */
    public void erase() {
        erasure.begin();
    }

    private void forget(AccountId account) {
        searched.remove(account);
        complete.remove(account);
    }

    private void save() {
        write(open -> {
            open.save();
            open.show(); // The last searcher holds on to the files of parts that were merged.
        });
    }

    private void write(IOConsumer<WordIndex> writing) {
        WordIndex open = index;
        if (open != null && open.isOpen()) {
            try {
                writing.accept(open);
            } catch (IOException failed) {
                log.warn("the search index is not saved: {}", failed.toString());
            }
        }
    }

    private WordIndex open() throws IOException {
        WordIndex open = index;
        if (open != null && open.isOpen()) {
            return open;
        }
        searched.clear();
        complete.clear();
        if (open != null) {
            isBegun = false; // What was not saved is lost.
            open.close();
            if (open.isDamaged()) {
                discard(folder);
            }
        }
        WordIndex next = openOrRebuild();
        index = next;
        checks.execute(this::verify);
        return next;
    }

    /** Has a damaged index made anew. Runs on the lane of checks. */
    private void verify() {
        WordIndex open = index;
        if (open != null) {
            open.verify();
            if (open.isDamaged()) {
                lane.execute(() -> isBegun = false);
            }
        }
    }

    private WordIndex openOrRebuild() throws IOException {
        try {
            return WordIndex.open(folder);
        } catch (CorruptIndexException
                | IndexFormatTooOldException
                | IndexFormatTooNewException
                | IndexNotFoundException
                | NoSuchFileException
                | EOFException
                | InternalError // A bad sector of a mapped file.
                | IllegalArgumentException unusable) {
            log.warn("the search index in {} cannot be used ({}): it is made anew", folder, unusable.toString());
            discard(folder);
            return WordIndex.open(folder);
        }
    }

    /** Saves the index. Idempotent. */
    @Override
    public void close() {
        checks.close();
        unread.close();
        lane.close();
        longTexts.close();
        WordIndex open = index;
        index = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException | IllegalStateException failed) { // A lane that ends late may break the writer.
                log.warn("the search index is not saved and reads some mail again: {}", failed.toString());
            }
        }
    }
}
