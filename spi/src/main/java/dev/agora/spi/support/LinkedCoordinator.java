package dev.agora.spi.support;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.EventReporter;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Payload;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.Reading;
import dev.agora.spi.Subscription;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A complete coordinator that keeps one {@link Link} open at a time. Its thread dials, checks the link, and dials again with a
 * jittered back-off, for ever and whatever is thrown, except a failure of kind PERMANENT. It sets the health, reports each possible
 * gap, and refuses payloads while there is no link. A {@link Window} holds the payloads under way, and {@link Inboxes} call the
 * handlers.
 *
 * <p>An absent backend fails no start: the health says so, and it heals when the backend comes. A failure of kind CONFIG at the
 * first attempt does fail the start. Safe for all threads.
 *
 * @since 1.2
 */
public final class LinkedCoordinator implements Coordinator {
    private static final Logger LOG = System.getLogger(LinkedCoordinator.class.getName());
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LASTING = Duration.ofSeconds(5);
    private static final Duration HANDLER_PATIENCE = Duration.ofSeconds(2);
    private static final Duration CLOSE_PATIENCE = Duration.ofMillis(2_500);
    private static final Duration LAST_PATIENCE = Duration.ofSeconds(1);

    /**
     * The bounds on outgoing and incoming payloads that wait.
     *
     * @param window payloads that the backend has not answered for at most
     * @param inbox payloads that wait for one handler at most
     */
    public record Bounds(int window, int inbox) {
        /** The properties {@code window} and {@code inbox}, for the table of a coordinator. */
        public static final List<PropertySpec> PROPERTIES = List.of(
                PropertySpec.number(
                        "window",
                        8_192,
                        256,
                        1_048_576,
                        "payloads",
                        "Payloads the backend has not answered for yet; beyond it publishing fails at once and may be tried again"),
                PropertySpec.number(
                        "inbox",
                        65_536,
                        64,
                        1_048_576,
                        "payloads",
                        "Payloads that wait for the receiver; beyond it they are dropped and a gap is reported"));

        /** What the two properties say. */
        public static Bounds of(CoordinatorSettings settings) {
            return new Bounds(settings.count("window"), settings.count("inbox"));
        }
    }

    private final EventReporter reporter;
    private final String backend;
    private final CoordinatorCapabilities capabilities;
    private final Dialler dialler;
    private final LifeCycle life = new LifeCycle();
    private final HealthBoard health;
    private final Inboxes inboxes;
    private final Window window;
    private final Backoff backoff = new Backoff(new SecureRandom(), FIRST_PAUSE, Backoff.LIMIT);
    private final CompletableFuture<@Nullable Void> attempted = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong openedLinks = new AtomicLong();
    private final AtomicLong failedDials = new AtomicLong();
    private final Thread thread;
    private volatile @Nullable Link link; // written by the thread, and by who closes when that is stuck
    // confined to the thread
    private int failures; // in a row, counting links that did not last
    private long openedNanos = System.nanoTime();
    private @Nullable String lost; // what began the gap; later failures show in the health
    private @Nullable String toldFault;
    private boolean gaveUp;

    /**
     * Makes it; nothing is opened before the start.
     *
     * @param backend what is dialled, for people, such as {@code NATS at mail1:4222}; its first word names the threads
     */
    public LinkedCoordinator(
            CoordinatorContext context,
            String backend,
            CoordinatorCapabilities capabilities,
            Bounds bounds,
            Dialler dialler) {
        String name = backend.split(" ")[0].toLowerCase(Locale.ROOT);
        this.reporter = context.reporter();
        this.backend = backend;
        this.capabilities = capabilities;
        this.dialler = dialler;
        this.health = new HealthBoard(context.clock(), reporter::healthChanged);
        this.window = new Window(bounds.window());
        this.inboxes = new Inboxes(
                name + "-receive-" + context.nodeId(), new Inboxes.Bounds(bounds.inbox(), HANDLER_PATIENCE), reporter);
        this.thread = Thread.ofPlatform()
                .daemon()
                .name(name + "-link-" + context.nodeId())
                .unstarted(this::run);
    }

    @Override
    public void start() {
        life.start(this::begin, this::end);
    }

    @Override
    public CompletionStage<Void> publish(Payload payload) {
        return life.publish(payload, capabilities.maxPayloadBytes(), taken -> window.publish(taken, this::send));
    }

    @Override
    public Subscription subscribe(MessageHandler handler) {
        return life.subscribe(() -> inboxes.open(handler));
    }

    @Override
    public CoordinatorCapabilities capabilities() {
        return capabilities;
    }

    @Override
    public CoordinatorHealth health() {
        return health.now();
    }

    @Override
    public String remark() {
        Link open = link;
        return open == null ? "" : open.remark();
    }

    /**
     * The counters {@code opened_links}, {@code failed_dials} and {@code dropped_payloads} (for a handler that was behind), the gauges
     * {@code unanswered_payloads} and {@code waiting_payloads} (for a handler), and then those of the open link.
     */
    @Override
    public List<Reading> readings() {
        Link open = link;
        Stream<Reading> common = Stream.of(
                Reading.counter("opened_links", openedLinks.get()),
                Reading.counter("failed_dials", failedDials.get()),
                Reading.counter("dropped_payloads", inboxes.dropped()),
                Reading.gauge("unanswered_payloads", window.lastSize()),
                Reading.gauge("waiting_payloads", inboxes.waiting()));
        return Stream.concat(common, open == null ? Stream.empty() : open.readings().stream())
                .limit(Reading.MAX_READINGS + 1L) // one too many, so that the kit notices
                .toList();
    }

    @Override
    public void close() {
        life.end();
        end();
        health.closed();
    }

    private void send(Window.Place place) {
        Link open = link;
        if (open == null) {
            throw CoordinatorException.passing("NOT_CONNECTED", "the link to " + backend + " has just ended");
        }
        open.send(place);
    }

    /** Waits for the first attempt. */
    private void begin() {
        thread.start();
        try {
            attempted.get(dialler.patience().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof CoordinatorException known && known.kind() == Kind.CONFIG) {
                throw known;
            }
            if (failed.getCause() instanceof LinkageError lacking) {
                throw lacking; // No retry mends a jar.
            }
        } catch (TimeoutException late) {
            if (attempted.cancel(false)) {
                health.down(backend + " has not answered within "
                        + dialler.patience().toMillis() + " ms; it is dialled on");
            }
        } catch (InterruptedException e) {
            attempted.cancel(false);
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        inboxes.stop();
        closed.countDown();
        window.shut(new CoordinatorException(
                Kind.BUG, "CLOSED", "the coordinator was closed before " + backend + " had answered for the payload"));
        closing(dialler::abort);
        Link open = link;
        if (open != null) {
            closing(open::close);
        }
        thread.interrupt();
        Threads.awaitEnd(thread, CLOSE_PATIENCE);
        drop();
        closing(dialler::close);
        inboxes.join(LAST_PATIENCE);
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void run() {
        while (!isClosed() && !gaveUp) {
            try {
                turn();
            } catch (InterruptedException e) {
                // close tells before it interrupts; an interrupt from elsewhere changes nothing
            } catch (Throwable failure) { // Whatever a client throws, the next link may be a good one.
                try {
                    lose(failure);
                } catch (Throwable again) {
                    LOG.log(Level.ERROR, () -> "losing the link to " + backend + " failed", again);
                }
            }
        }
        drop();
    }

    private void turn() throws Exception {
        Link open = link;
        if (open != null) {
            show(open.tend());
        } else if (failures == 0 || !closed.await(backoff.pause(failures - 1).toMillis(), TimeUnit.MILLISECONDS)) {
            Link dialled = dialler.dial(inboxes, window);
            link = dialled;
            openedNanos = System.nanoTime();
            if (!isClosed()) {
                window.open();
                opened(dialled.firstTrouble());
            }
        }
    }

    private void opened(String trouble) {
        openedLinks.incrementAndGet();
        show(trouble);
        if (lost != null) {
            reporter.possibleGap("connected to " + backend
                    + " again: what was published meanwhile may not have arrived here; before, " + lost);
            lost = null;
        } else if (!attempted.complete(null)) { // The start has gone on without a link.
            reporter.possibleGap("connected to " + backend
                    + " after the start: what was published meanwhile may not have arrived here");
        }
    }

    private void show(String trouble) {
        if (isClosed()) {
            return;
        }
        if (trouble.isEmpty()) {
            health.up();
        } else {
            health.degraded(trouble);
        }
    }

    private void lose(Throwable failure) {
        Link dead = link;
        boolean lasted = dead != null && System.nanoTime() - openedNanos > LASTING.toNanos();
        failures = lasted ? 1 : failures + 1;
        link = null;
        try {
            if (!isClosed()) {
                tell(failure, dead != null);
            }
        } finally {
            if (dead != null) {
                dead.close(); // Last, as closing may end payloads under way in the client's own words.
            }
        }
    }

    private void tell(Throwable failure, boolean wasOpen) {
        if (!wasOpen) {
            failedDials.incrementAndGet();
        }
        CoordinatorException told = switch (failure) {
            case CoordinatorException known -> known;
            case RuntimeException _, Error _ -> fault(failure);
            // A checked exception is how a client tells of an outage.
            default ->
                CoordinatorException.passing(
                        "LINK_LOST",
                        "the link to " + backend + " failed: " + Failures.bounded(failure.toString())
                                + "; it is dialled again");
        };
        String reason = told.getMessage();
        lost = lost == null ? reason : lost;
        gaveUp = told.kind() == Kind.PERMANENT;
        window.shut(new CoordinatorException(
                told.kind(),
                told.code(),
                reason + (wasOpen ? "; whether payloads under way arrived is not known" : "")));
        health.down(reason);
        attempted.completeExceptionally(failure);
    }

    /** What the client or the author did not foresee; logged once while it is the same. */
    private CoordinatorException fault(Throwable failure) {
        String reason =
                "the link to " + backend + " failed by a fault of the program, " + failure + "; it is dialled again";
        if (!reason.equals(toldFault)) {
            LOG.log(Level.ERROR, () -> reason, failure);
        }
        toldFault = reason;
        return CoordinatorException.passing("LINK_FAULT", reason);
    }

    private void drop() {
        Link open = link;
        link = null;
        if (open != null) {
            closing(open::close);
        }
    }

    /** Some clients refuse to close what is not connected; the rest must be closed all the same. */
    private void closing(Runnable step) {
        try {
            step.run();
        } catch (Throwable failure) {
            LOG.log(Level.WARNING, () -> "closing the link to " + backend + " failed", failure);
        }
    }
}
