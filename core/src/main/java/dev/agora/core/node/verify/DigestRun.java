package dev.agora.core.node.verify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.OperationId;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateDigest;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.blob.BlobCondition;
import dev.agora.core.store.rocks.Pin;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.wire.jmap.call.Json;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica's part of one verification; the report is confined to the run's own platform thread until the run is over. Waits for the marker, digests the rows
 * and checks the large blobs. Gives up when nobody has asked for {@link #PATIENCE}.
 */
final class DigestRun {
    /** How long the marker may take to be applied here, and how long the asking node may be silent. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(DigestRun.class);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
    private static final int MOST_NAMED_BLOBS = 10;

    private final OperationId marker;
    private final Pin pin;
    private final DigestServer.BlobCheck blobs;
    private final Ticker ticker;
    private final Thread thread = Thread.ofPlatform().daemon().name("verify").unstarted(this::run);
    private final AtomicLong rows = new AtomicLong();
    private final AtomicLong checkedBlobs = new AtomicLong();
    private final ObjectNode report = Json.object();
    /** When the asking node was last heard; published to the run's thread. */
    private volatile long askedNanos;

    DigestRun(OperationId marker, Pin pin, DigestServer.BlobCheck blobs, Ticker ticker) {
        this.marker = marker;
        this.pin = pin;
        this.blobs = blobs;
        this.ticker = ticker;
        this.askedNanos = ticker.nanos();
    }

    void start() {
        thread.start();
    }

    OperationId marker() {
        return marker;
    }

    boolean isOver() {
        return !thread.isAlive();
    }

    /** Waits for the report, which has {@code digests} or {@code problem}. When it is not ready in time, the answer has only {@code rows} and {@code blobs}. */
    ObjectNode ask(Duration limit) throws InterruptedException {
        askedNanos = ticker.nanos();
        boolean isOver = thread.join(limit);
        return (isOver ? report.deepCopy() : Json.object())
                .put("rows", rows.get())
                .put("blobs", checkedBlobs.get());
    }

    /** Ends the run and waits a while until its snapshot is released. */
    void stop() {
        thread.interrupt();
        if (!Deadline.endsWithin(CLOSE_LIMIT, thread) && !Thread.currentThread().isInterrupted()) {
            log.warn("verification {} did not end within {}; look at the disk", marker, CLOSE_LIMIT);
        }
    }

    private void run() {
        try (pin) {
            Optional<StateReader> state = pin.await(PATIENCE);
            if (state.isPresent()) {
                read(state.get());
            } else {
                report.put("problem", "it did not apply the entry within " + PATIENCE.toSeconds() + " s");
            }
        } catch (InterruptedException | CancellationException ended) {
            report.put("problem", "its check was ended early");
        } catch (RuntimeException failed) {
            log.warn("verification {} failed on this replica", marker, failed);
            report.put("problem", Causes.words(failed));
        }
    }

    private void read(StateReader state) {
        ObjectNode digests = Json.object();
        StateDigest.of(state, this::nextRow).forEach(digests::put);
        report.put("fetchedBlobs", 0).put("badBlobs", 0);
        new MailReads(state).largeBlobs(this::check);
        report.set("digests", digests);
    }

    private void nextRow() {
        requireWanted();
        rows.incrementAndGet();
    }

    private void check(LargeBlob blob) {
        // Waiting for each of many blobs that no node has would take hours.
        BlobCondition condition = blobs.check(blob, report.path("badBlobs").asLong() == 0);
        requireWanted(); // An interrupted read says nothing about the file.
        checkedBlobs.incrementAndGet();
        switch (condition) {
            case WHOLE -> {}
            case FETCHED -> count("fetchedBlobs");
            case MISSING, DAMAGED -> bad(blob, condition.name().toLowerCase(Locale.ROOT));
        }
    }

    private void bad(LargeBlob blob, String condition) {
        log.warn("blob {} is {} on this replica; 'agora cluster verify' names the remedy", blob.blob(), condition);
        count("badBlobs");
        ObjectNode named = report.withObjectProperty("firstBadBlobs");
        if (named.size() < MOST_NAMED_BLOBS) {
            named.put(blob.blob().toString(), condition);
        }
    }

    private void count(String name) {
        report.put(name, report.path(name).asLong() + 1);
    }

    private void requireWanted() {
        if (thread.isInterrupted() || ticker.nanos() - askedNanos > PATIENCE.toNanos()) {
            throw new CancellationException("nobody waits for verification " + marker);
        }
    }
}
