package dev.agora.core.bus;

import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.bus.engine.Calm;
import dev.agora.core.bus.engine.Journal;
import dev.agora.core.bus.engine.Outgoing;
import dev.agora.core.bus.engine.SendWindow;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.AuthenticationFailures;
import dev.agora.core.event.EventBatch;
import dev.agora.core.event.EventCodec;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.LaneTimer;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Throttle;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.Payload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sending half of the bus: batches events into frames, then numbers, seals, journals and publishes each frame. A
 * frame never waits for a slow coordinator; peers are told to fetch it from the journal instead. Keeps at most 65 536
 * waiting events, 64 frames under way to each coordinator, and the last 16 384 frames or 32 MiB in the journal. State
 * confined to the bus lane; {@link #publish} is for all threads.
 */
final class Publisher {
    /** Frames that the journal keeps for peers. */
    static final int JOURNAL_FRAMES = 16_384;

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);
    private static final int MAX_WAITING_EVENTS = 65_536;
    private static final long JOURNAL_BYTES = 32L << 20;
    private static final int FRAMES_PER_TURN = 8;
    private static final Duration GATHERING = Duration.ofMillis(10);
    private static final long CALM_NANOS = Duration.ofSeconds(10).toNanos();

    private final BusParts parts;
    private final Supplier<List<Backend>> targets;
    private final Epoch epoch;
    private final Runnable onFailure;
    private final Runnable onSent;
    private final Throttle gathering;
    private final AtomicBoolean flushPlanned = new AtomicBoolean();
    private final Outgoing outgoing = new Outgoing(MAX_WAITING_EVENTS);
    private final Repeats overflows = new Repeats(Duration.ofSeconds(10));
    private final Calm calm = new Calm();
    private final Journal journal = new Journal(JOURNAL_FRAMES, JOURNAL_BYTES);
    private @Nullable LaneTimer nextLook;
    private long nextLookNanos;
    private boolean saidFailing;
    private long failedNanos;
    /** Why the last frame that failed did; empty for one that was late. */
    private String trouble = "";

    /**
     * Both listeners are told on the bus lane.
     *
     * @param onFailure told when all peers must hear of frames by node calls
     * @param onSent told of each frame
     */
    Publisher(BusParts parts, Supplier<List<Backend>> targets, Epoch epoch, Runnable onFailure, Runnable onSent) {
        this.parts = parts;
        this.targets = targets;
        this.epoch = epoch;
        this.onFailure = onFailure;
        this.onSent = onSent;
        this.gathering = new Throttle(parts.lane(), GATHERING, this::flush);
    }

    /** Takes an event; never blocks. */
    void publish(ClusterEvent event) {
        offer(event);
        planFlush();
    }

    /** Takes an event that may wait for others to share its frame; never blocks. */
    void publishSoon(ClusterEvent event) {
        offer(event);
        gathering.plan();
    }

    /** Leaves a gap that nobody can fill, and has peers told of it; never blocks. */
    void omit() {
        outgoing.skip();
        parts.lane().execute(onFailure);
    }

    private void offer(ClusterEvent event) {
        parts.counters().count(BusCounter.PUBLISHED);
        if (event instanceof AuthenticationFailures failures) {
            parts.counters().count(BusCounter.FAILURES_LEFT_OUT, outgoing.offerFailures(failures));
        } else if (!outgoing.offer(event)) {
            parts.lane().execute(() -> noteOverflow(event));
        }
    }

    /** Last sequence published. */
    long last() {
        parts.lane().requireOwner();
        return outgoing.last();
    }

    /** Whether peers must be told by node calls what was published. */
    boolean isFailing() {
        long now = parts.nanos();
        for (Backend target : targets.get()) {
            if (target.window().isFailing(now)) {
                return true;
            }
        }
        return false;
    }

    /** Frames of the journal. */
    List<byte[]> frames(long from, long to, long maxBytes) {
        parts.lane().requireOwner();
        return journal.range(from, to, maxBytes);
    }

    /** Sends what waits; nothing before the epoch is settled. */
    void flush() {
        flushPlanned.set(false);
        if (epoch.present() == 0) {
            return;
        }
        for (int frames = 0; frames < FRAMES_PER_TURN && !shouldWait(); frames++) {
            Optional<EventBatch> batch = outgoing.drain(
                    epoch.present(), parts.sources().clock().instant().toEpochMilli());
            if (batch.isEmpty()) {
                return;
            }
            send(batch.get());
        }
        if (!shouldWait() && !outgoing.isEmpty()) {
            planFlush(); // Behind what ended meanwhile, else the lane's own work would make the coordinator look slow.
        }
    }

    /** Plans a flush that sees what was put into the queues before, unless one is planned that will. */
    private void planFlush() {
        if (!flushPlanned.get() && flushPlanned.compareAndSet(false, true)) {
            if (!parts.lane().runHere(this::flushHere)) {
                parts.lane().execute(this::flush);
            }
        }
    }

    /** On the publishing thread: what it published goes out at once, when that is little. */
    private void flushHere() {
        if (calm.allows(parts.nanos())) {
            flush();
        } else {
            parts.lane().execute(this::flush);
        }
    }

    /** Counts each time, and says it at most every ten seconds. */
    private void noteOverflow(ClusterEvent event) {
        parts.counters().count(BusCounter.OVERFLOWS);
        onFailure.run();
        if (overflows.next() > 0) {
            log.warn(
                    "bus: more than {} events waited to be sent, or an event {} did not fit into a frame; what waited is dropped, and all "
                            + "peers read the truth anew",
                    MAX_WAITING_EVENTS,
                    event.getClass().getSimpleName());
        }
    }

    private boolean shouldWait() {
        long now = parts.nanos();
        for (Backend target : targets.get()) {
            if (target.window().shouldWait(now)) {
                return true;
            }
        }
        return false;
    }

    private void send(EventBatch batch) {
        calm.sent(batch.events().size());
        parts.ticks().stir();
        byte[] frame = parts.sealer().seal(EventCodec.encode(batch));
        journal.add(batch.sequence(), frame);
        parts.counters().count(BusCounter.FRAMES_PUBLISHED);
        Payload payload = Payload.copyOf(frame);
        long now = parts.nanos();
        for (Backend target : targets.get()) {
            SendWindow window = target.window();
            if (window.hasRoom()) {
                hand(target.coordinator(), window, payload);
            } else {
                window.skipped();
                failed(SendWindow.MAX_FRAMES + " frames wait for it already");
            }
            if (window.isSlow(now) || !(target.health() instanceof CoordinatorHealth.Up)) {
                onFailure.run(); // It may take frames that nobody gets, such as without any peer.
            }
        }
        onSent.run();
        planLook(now);
    }

    private void hand(Coordinator target, SendWindow window, Payload payload) {
        long mark = window.sent(parts.nanos());
        CompletableFuture<Void> stage = target.publish(payload).toCompletableFuture();
        if (stage.isDone() && !stage.isCancelled()) { // exceptionNow throws for a cancelled one.
            ended(window, mark, stage.isCompletedExceptionally() ? stage.exceptionNow() : null, parts.nanos());
            return;
        }
        var _ = stage.whenComplete((done, failure) -> {
            long endNanos = parts.nanos();
            parts.lane().runHereOrExecute(() -> ended(window, mark, failure, endNanos));
        });
    }

    private void ended(SendWindow window, long mark, @Nullable Throwable failure, long endNanos) {
        window.ended(mark, failure != null, endNanos);
        if (failure != null) {
            failed(words(failure));
        } else {
            sayFailing();
        }
        if (!outgoing.isEmpty()) {
            planFlush();
        }
    }

    private static String words(Throwable failure) {
        Throwable cause = Causes.unwrapped(failure);
        return cause instanceof CoordinatorException told ? told.getMessage() : cause.toString();
    }

    private void failed(String why) {
        trouble = why;
        parts.counters().count(BusCounter.PUBLISH_FAILED);
        sayFailing();
        onFailure.run();
    }

    /** Says each state once; that it works again only after a while without a failure. */
    private void sayFailing() {
        long now = parts.nanos();
        if (isFailing()) {
            failedNanos = now;
            if (!saidFailing) {
                saidFailing = true;
                log.info(
                        "bus: publishing fails or takes longer than {} ms{}{}; peers fetch by node calls until it works",
                        SendWindow.SLOW_MILLIS,
                        trouble.isEmpty() ? "" : ": ",
                        trouble);
            }
        } else if (saidFailing && now - failedNanos > CALM_NANOS) {
            saidFailing = false;
            trouble = "";
            log.info("bus: publishing works again");
        }
    }

    /** Looks once when the oldest frame under way would be late, or given up. {@code now} is when the caller last asked which are late. */
    private void planLook(long now) {
        targets.get().stream()
                .flatMapToLong(target -> target.window().nextNanos(now).stream())
                .min()
                .ifPresent(next -> lookBy(next, now));
    }

    /** A planned look may be seconds away, for a late frame that has ended since; an earlier one takes its place. */
    private void lookBy(long dueNanos, long nowNanos) {
        if (nextLook != null) {
            if (nextLookNanos - dueNanos <= 0) {
                return;
            }
            nextLook.cancel();
        }
        nextLookNanos = dueNanos;
        nextLook = parts.lane().after(Duration.ofNanos(Math.max(0, dueNanos - nowNanos) + 1), this::look);
    }

    private void look() {
        nextLook = null;
        long now = parts.nanos();
        for (Backend target : targets.get()) {
            for (int lost = target.window().giveUp(now); lost > 0; lost--) {
                failed("nothing was heard of a frame for " + SendWindow.LIMIT_SECONDS + " s");
            }
        }
        if (targets.get().stream().anyMatch(target -> target.window().isSlow(now))) {
            sayFailing();
            onFailure.run();
        }
        if (!outgoing.isEmpty()) {
            planFlush();
        }
        planLook(now);
    }
}
