package dev.agora.core.bus;

import dev.agora.core.runtime.Deadline;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.Subscription;
import dev.agora.spi.support.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a plug-in's coordinator, so that the SPI's contract holds whatever the plug-in throws. Safe for all threads.
 */
final class PluginCoordinator implements Coordinator {
    private static final Logger log = LoggerFactory.getLogger(PluginCoordinator.class);

    /** A start returns by itself when its backend is absent. One that does not would hold up each later change of the coordinator. */
    private static final Duration START_LIMIT = Duration.ofMinutes(1);

    /** The SPI allows five seconds. */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(6);

    private static final int MAX_REMARK_CHARS = 500;
    private static final Pattern CONTROLS = Pattern.compile("\\p{Cc}+");

    private final Coordinator made;
    private final PluginCalls calls;
    private volatile String readingsFault = ""; // published to who asks for the remark

    PluginCoordinator(Coordinator made, PluginCalls calls) {
        this.made = made;
        this.calls = calls;
    }

    @Override
    public void start() {
        start(START_LIMIT);
    }

    void start(Duration limit) {
        var _ = within(limit, "when it was started", () -> {
            made.start();
            return true;
        });
    }

    /** Runs a step of the start on a thread of its own, which is interrupted after {@code limit}. */
    private <T> T within(Duration limit, String occasion, Supplier<T> step) {
        FutureTask<T> start = new FutureTask<>(() -> calls.call(occasion, step));
        Thread starting = Thread.ofPlatform().daemon().name("coordinator-start").start(start);
        boolean isStuck =
                !Deadline.endsWithin(limit, starting) && !Thread.currentThread().isInterrupted();
        if (start.cancel(true)) {
            throw CoordinatorException.passing(
                    "START_UNFINISHED",
                    isStuck
                            ? "the plug-in " + calls.jar() + " did not end its start within " + limit.toSeconds()
                                    + " s; look at its server and its timeouts, else tell its author"
                            : "this node stops");
        }
        if (start.state() == Future.State.FAILED) {
            throw (CoordinatorException) start.exceptionNow();
        }
        return start.resultNow();
    }

    @Override
    public CompletionStage<Void> publish(Payload payload) {
        try {
            return calls.call("to publish", () -> Objects.requireNonNull(made.publish(payload), "no stage"));
        } catch (CoordinatorException failure) {
            return CompletableFuture.failedStage(failure);
        }
    }

    @Override
    public Subscription subscribe(MessageHandler handler) {
        return subscribe(handler, START_LIMIT);
    }

    Subscription subscribe(MessageHandler handler, Duration limit) {
        Subscription given =
                within(limit, "to subscribe", () -> Objects.requireNonNull(made.subscribe(handler), "no subscription"));
        return () -> close("to end a subscription", given::close);
    }

    @Override
    public CoordinatorCapabilities capabilities() {
        return calls.call(
                "to say what it is capable of", () -> Objects.requireNonNull(made.capabilities(), "no capabilities"));
    }

    /** Down when the plug-in throws instead of saying. */
    @Override
    public CoordinatorHealth health() {
        try {
            return calls.call("to say how it is", this::wholeHealth);
        } catch (CoordinatorException failure) {
            return new CoordinatorHealth.Down(failure.getMessage(), Instant.EPOCH);
        }
    }

    private CoordinatorHealth wholeHealth() {
        CoordinatorHealth said = Objects.requireNonNull(made.health(), "no health");
        Objects.requireNonNull(said.since(), "no time");
        switch (said) {
            case CoordinatorHealth.Up _ -> {}
            case CoordinatorHealth.Degraded degraded -> Objects.requireNonNull(degraded.reason(), "no reason");
            case CoordinatorHealth.Down down -> Objects.requireNonNull(down.reason(), "no reason");
        }
        return said;
    }

    /** One line of bounded length. When the plug-in throws here or for its readings, the remark says so: payloads may travel all the same. */
    @Override
    public String remark() {
        String whole = (ownRemark() + readingsFault).strip();
        String cut = whole.length() > MAX_REMARK_CHARS ? whole.substring(0, MAX_REMARK_CHARS - 1) + "\u2026" : whole;
        return CONTROLS.matcher(cut).replaceAll(" ");
    }

    private String ownRemark() {
        try {
            return calls.call("to give its remark", () -> Objects.requireNonNull(made.remark(), "no remark"));
        } catch (CoordinatorException failure) {
            return failure.getMessage();
        }
    }

    /** Of the plug-in's first {@value Reading#MAX_READINGS} readings, the first of each name; none when it throws. */
    @Override
    public List<Reading> readings() {
        try {
            List<Reading> taken = calls.call("to give its readings", this::boundedReadings);
            readingsFault = "";
            return taken;
        } catch (CoordinatorException failure) {
            readingsFault = " " + failure.getMessage();
            return List.of();
        }
    }

    private List<Reading> boundedReadings() {
        Map<String, Reading> byName = new LinkedHashMap<>();
        made.readings().stream()
                .limit(Reading.MAX_READINGS)
                .forEachOrdered(each -> byName.putIfAbsent(each.name(), each));
        return List.copyOf(byName.values());
    }

    @Override
    public void close() {
        close("when it was closed", made::close);
    }

    /** A client may flush for ever to a broker that is dead, and that is when operators switch. */
    private void close(String occasion, Runnable closing) {
        Thread thread =
                Thread.ofPlatform().daemon().name("coordinator-close").start(() -> closeHere(occasion, closing));
        Threads.awaitEnd(thread, CLOSE_LIMIT);
        if (thread.isAlive()) {
            thread.interrupt();
            log.warn("the plug-in {} did not close within {} s; tell its author", calls.jar(), CLOSE_LIMIT.toSeconds());
        }
    }

    private void closeHere(String occasion, Runnable closing) {
        try {
            calls.run(occasion, closing);
        } catch (CoordinatorException failure) {
            log.warn("something of a coordinator may stay open until this node is restarted", failure);
        }
    }
}
