package dev.agora.core.security;

import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.EventBatch;
import dev.agora.core.event.EventCodec;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Fetches one peer's blocks and failure counts, page by page. A failed page is requested again after a pause that
 * doubles up to a minute, as long as {@link PeerWords} still wants it. Steps never overlap; each runs on the thread
 * that completed the step before.
 */
final class PeerReading {
    private static final Logger log = LoggerFactory.getLogger(PeerReading.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /** A node that starts gossips some seconds before it answers. */
    private static final Duration WARNED_AT = FIRST_PAUSE.multipliedBy(16);

    private final NodeId peer;
    private final PeerWords words;
    private final BiConsumer<NodeId, ClusterEvent> told;
    private final Lane lane;
    private String end = WordPages.START;
    private Duration pause = FIRST_PAUSE;
    private boolean isFailing;
    private volatile boolean isPausing; // published to who asks for another reading
    private volatile boolean isRepeated; // published by who asks for another reading

    /**
     * @param told gets each event
     * @param lane where pauses are waited for
     */
    PeerReading(NodeId peer, PeerWords words, BiConsumer<NodeId, ClusterEvent> told, Lane lane) {
        this.peer = peer;
        this.words = words;
        this.told = told;
        this.lane = lane;
    }

    NodeId peer() {
        return peer;
    }

    /** Plans one more reading after this one; false when this one pauses, so that a new one would be sooner. */
    boolean repeat() {
        isRepeated = true;
        return !isPausing;
    }

    boolean isRepeated() {
        return isRepeated;
    }

    /** Asks for the next page. Does not wait. */
    void next() {
        isPausing = false;
        if (!words.wants(this)) {
            return;
        }
        try {
            var _ = words.call(peer, end).whenComplete(this::answered);
        } catch (RuntimeException refused) {
            failed(refused);
        }
    }

    private void answered(byte @Nullable [] answer, @Nullable Throwable failure) {
        try {
            if (answer == null) {
                failed(failure == null ? new IllegalStateException("no answer") : failure);
            } else {
                EventCodec.decode(answer).ifPresentOrElse(this::take, () -> failed(unreadable(answer)));
            }
        } catch (RuntimeException | Error fault) {
            // Nobody else looks at what a stage throws.
            failed(fault);
        }
    }

    private static IllegalArgumentException unreadable(byte[] answer) {
        return new IllegalArgumentException("an answer of " + answer.length
                + " bytes that this version cannot read; does that node run another version?");
    }

    private void take(EventBatch page) {
        page.events().forEach(this::tell);
        if (isFailing) {
            log.info("node {} tells its blocks and counts of failures again", peer);
            isFailing = false;
        }
        pause = FIRST_PAUSE;
        String reached = WordPages.end(page.events());
        // The end is an empty page, or the same page again from a version that tells everything at once.
        if (reached.compareTo(end) > 0) {
            end = reached;
            next();
        } else if (words.done(this)) {
            isRepeated = false;
            end = WordPages.START;
            next();
        }
    }

    /** An event that cannot be taken keeps none of the others away; asked for again, it would fail again. */
    private void tell(ClusterEvent event) {
        try {
            told.accept(peer, event);
        } catch (RuntimeException | Error fault) {
            log.error("what node {} told could not be taken: {}", peer, WordPages.end(List.of(event)), fault);
        }
    }

    private void failed(Throwable failure) {
        if (!isFailing || pause.equals(WARNED_AT)) {
            log.atLevel(isFailing ? Level.WARN : Level.INFO)
                    .log(
                            "node {} did not tell its blocks and counts of failures: {}; asked again every {} to {} s while it is live",
                            peer,
                            Causes.unwrapped(failure).toString(),
                            FIRST_PAUSE.toSeconds(),
                            LONGEST_PAUSE.toSeconds());
        }
        isFailing = true;
        isPausing = true;
        var _ = lane.after(pause, this::next);
        Duration twice = pause.multipliedBy(2);
        pause = twice.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : twice;
    }
}
