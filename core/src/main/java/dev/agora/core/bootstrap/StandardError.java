package dev.agora.core.bootstrap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.encoder.Encoder;
import dev.agora.core.bootstrap.terminal.Environment;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the log to standard error, and lets the node go on when nobody reads there: a leader that waited would stop all mail. A call waits 100 ms
 * for its line, so a crash does not lose the last ones as it would with logback's AsyncAppender. Named by {@code logback.xml}; called by whoever logs.
 */
public final class StandardError extends UnsynchronizedAppenderBase<ILoggingEvent> {
    /** Lines that are kept for a reader who has paused. */
    static final int MOST_WAITING = 2_000;

    private static final Duration PATIENCE = Duration.ofMillis(100);

    private final PrintStream target;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("log").factory());
    private final AtomicInteger waiting = new AtomicInteger();

    private final AtomicLong dropped = new AtomicLong();

    /** Published to those who log, as is the next. */
    private volatile Encoder<ILoggingEvent> encoder = new EchoEncoder<>();

    /** Whether a line took too long, and the writer has not caught up since. */
    private volatile boolean isStalled;

    /** Made by logback. */
    public StandardError() {
        this(Environment.ofProcess().err());
    }

    StandardError(PrintStream target) {
        this.target = target;
        writer.execute(target::flush); // Starts the thread now: a later line may say that there are none left.
    }

    /** Called by logback. */
    public void setEncoder(Encoder<ILoggingEvent> chosen) {
        encoder = chosen;
    }

    Encoder<ILoggingEvent> encoder() {
        return encoder;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (waiting.get() >= MOST_WAITING) {
            dropped.incrementAndGet();
            return;
        }
        long missing = dropped.getAndSet(0);
        if (missing > 0) {
            Logger own = ((LoggerContext) getContext()).getLogger(StandardError.class);
            String words = missing + " lines were dropped: standard error was not read";
            write(new LoggingEvent("", own, Level.WARN, words, null, null));
        }
        write(event);
    }

    private void write(ILoggingEvent event) {
        byte[] line = encoder.encode(event);
        CountDownLatch written = new CountDownLatch(1);
        waiting.incrementAndGet();
        writer.execute(() -> {
            target.writeBytes(line);
            target.flush();
            if (waiting.decrementAndGet() == 0) {
                isStalled = false;
            }
            written.countDown();
        });
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (!isStalled && !written.await(PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) {
                isStalled = true;
            }
        } catch (InterruptedException interrupted) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
