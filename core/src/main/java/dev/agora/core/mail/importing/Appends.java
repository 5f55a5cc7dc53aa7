package dev.agora.core.mail.importing;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Append.Arrival;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stores many messages fast: up to {@value #MOST_TOGETHER} go in one operation, and up to {@value #UNDER_WAY} operations are under way, so memory is
 * bounded whatever comes. The messages of one place get their UIDs in the order in which they were added.
 * Confined to the thread that adds messages, which blocks; messages are made ready, and progress is told, on other threads.
 */
final class Appends implements AutoCloseable {
    /** Mail that comes in waits while so many are applied. */
    private static final int MOST_TOGETHER = 128;

    private static final long MOST_OCTETS = 1024 * 1024;
    private static final int UNDER_WAY = 4;
    /** Places whose messages wait for more. */
    private static final int MOST_WAITING = 16;
    /** Messages that may be added while one waits. Clients take the highest UIDs for the newest mail. */
    static final int MOST_OVERTAKING = 1024;
    /** Times that an operation is tried, each as long as a commit may take: an election passes meanwhile. */
    static final int TRIES = 10;

    private final MessageImport.Target target;
    private final Progress progress;
    private final Ticker ticker;
    private final SequencedMap<Place, Batch> waiting = new LinkedHashMap<>();
    /** The end of the last operation that is under way for each place. */
    private final Map<Place, CompletableFuture<Void>> lastEnds = new ConcurrentHashMap<>();

    private final Semaphore underWay = new Semaphore(UNDER_WAY);
    private final AtomicReference<Optional<IOException>> failure = new AtomicReference<>(Optional.empty());
    private long added;

    Appends(MessageImport.Target target, Progress progress, Ticker ticker) {
        this.ticker = ticker;
        this.target = target;
        this.progress = progress;
    }

    /** The account and mailboxes that a message is stored in. */
    record Place(AccountId account, List<MailboxId> mailboxes) {
        /** Copies the list. */
        Place {
            mailboxes = List.copyOf(mailboxes);
        }
    }

    /** A message that waits; closed when it is stored. */
    interface Message extends AutoCloseable {
        /** Octets that it takes in memory, about. */
        long octets();

        /** What is to be stored; empty when there is nothing to store, which was told already. */
        Optional<Arrival> arrival() throws IOException;

        /** Names it to the operator. */
        String source();

        @Override
        void close();
    }

    /** Adds a message. @throws IOException when an earlier one could not be stored: the cluster takes no changes */
    void add(Place place, Message message) throws IOException {
        Batch batch = waiting.computeIfAbsent(place, _ -> new Batch(place, added));
        added++;
        batch.messages.add(message);
        batch.octets += message.octets();
        if (batch.messages.size() >= MOST_TOGETHER || batch.octets >= MOST_OCTETS) {
            waiting.remove(place);
            begin(batch);
        }
        if (waiting.size() > MOST_WAITING || isOldestOverdue()) {
            beginOldest();
        }
    }

    private boolean isOldestOverdue() {
        return !waiting.isEmpty() && added - waiting.firstEntry().getValue().addedBefore > MOST_OVERTAKING;
    }

    /** Stores what waits; returns when all is stored. @throws IOException when that could not be done */
    void finish() throws IOException {
        while (!waiting.isEmpty()) {
            beginOldest();
        }
        awaitAll();
        requireSound();
    }

    private void beginOldest() throws IOException {
        begin(waiting.pollFirstEntry().getValue());
    }

    private void begin(Batch batch) throws IOException {
        underWay.acquireUninterruptibly();
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> turn =
                Objects.requireNonNullElse(lastEnds.put(batch.place, end), CompletableFuture.completedFuture(null));
        Thread.ofVirtual().name("import").start(() -> {
            try (batch) {
                store(batch, turn);
            } catch (IOException | RuntimeException | Error failed) { // A bad sector of a mapped file is an Error.
                failure.set(Optional.of(new IOException(Causes.words(failed), failed)));
            } finally {
                lastEnds.remove(batch.place, end);
                end.complete(null);
                underWay.release();
            }
        });
        requireSound();
    }

    private void awaitAll() {
        underWay.acquireUninterruptibly(UNDER_WAY);
        underWay.release(UNDER_WAY);
    }

    private void requireSound() throws IOException {
        Optional<IOException> failed = failure.get();
        if (failed.isPresent()) {
            throw failed.get();
        }
    }

    /** Makes the messages ready beside other batches, and writes them when it is their turn. */
    private void store(Batch batch, CompletableFuture<Void> turn) throws IOException {
        long begunNanos = ticker.nanos();
        List<Arrival> arrivals = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        for (Message message : batch.messages) {
            target.requireSpace();
            Optional<Arrival> arrival = message.arrival();
            if (arrival.isPresent()) {
                arrivals.add(arrival.get());
                sources.add(message.source());
            }
        }
        turn.join(); // The batch before may wait for a command that does not read its progress.
        requireSound();
        if (arrivals.isEmpty()) {
            return;
        }
        if (append(batch.place, arrivals, begunNanos) instanceof OperationResult.Appended) {
            progress.done(arrivals.size(), 0);
            return;
        }
        Place place = withoutDeleted(batch.place);
        for (int index = 0; index < arrivals.size(); index++) { // One of them is refused, so all were.
            switch (append(place, List.of(arrivals.get(index)), begunNanos)) {
                case OperationResult.Appended _ -> progress.done(1, 0);
                case OperationResult.Refused(Reason reason, String text)
                when reason != Reason.EXISTS -> progress.leftOut(sources.get(index), text);
                case OperationResult _ -> progress.done(0, 1);
            }
        }
    }

    /** A user may delete one mailbox of several meanwhile. The mail belongs in the others all the same. */
    private Place withoutDeleted(Place place) {
        List<MailboxId> left = target.store()
                .read(reads -> place.mailboxes.stream()
                        .filter(mailbox -> reads.mailbox(place.account, mailbox).isPresent())
                        .toList());
        return left.isEmpty() ? place : new Place(place.account, left);
    }

    /** The files of large messages were uploaded after {@code begunNanos}, and no row keeps them yet. */
    private OperationResult append(Place place, List<Arrival> arrivals, long begunNanos) throws IOException {
        Duration age = Duration.ofNanos(ticker.nanos() - begunNanos);
        if (target.bodies().mayBeSwept(age)
                && arrivals.stream().anyMatch(arrival -> arrival.message().body() instanceof Body.Stored)) {
            throw new IOException("the import stood still for " + age.toMinutes()
                    + " minutes, in which the nodes may have dropped what it had uploaded: run it again");
        }
        OperationResult result = write(target.writer(), new Command.Append(place.account, place.mailboxes, arrivals));
        if (result instanceof OperationResult.Refused refused && refused.reason() == Reason.OVER_QUOTA) {
            // Only older formats of the log refuse that.
            throw new IOException(
                    refused.text() + ": finish the upgrade of all nodes, or raise the quota, and run the import again");
        }
        return result;
    }

    /** What a command came to. @throws IOException when it was not committed */
    static OperationResult write(OperationWriter writer, Command command) throws IOException {
        CommitOutcome<Applied> outcome = writer.write(command, TRIES);
        if (outcome instanceof CommitOutcome.Committed<Applied>(Applied applied)) {
            return applied.result();
        }
        throw new IOException(
                outcome instanceof CommitOutcome.Rejected<Applied>(String reason)
                        ? "the cluster refuses a change: " + reason
                        : "the cluster takes no changes now: try again when 'agora cluster explain' finds nothing wrong");
    }

    /** Waits for what is under way and forgets what waits. Idempotent. */
    @Override
    public void close() {
        waiting.values().forEach(Batch::close);
        waiting.clear();
        awaitAll();
    }

    /** Messages that go to the same place. */
    private static final class Batch implements AutoCloseable {
        private final Place place;
        private final long addedBefore;
        private final List<Message> messages = new ArrayList<>();
        private long octets;

        Batch(Place place, long addedBefore) {
            this.place = place;
            this.addedBefore = addedBefore;
        }

        @Override
        public void close() {
            messages.forEach(Message::close);
        }
    }
}
