package dev.agora.core.wire.net;

import dev.agora.core.runtime.Ticker;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells a connection when its client has been silent for too long. Safe for all threads; the timer runs on the channel's event loop. */
final class IdleTimer {
    private final Channel channel;
    private final Ticker ticker;
    private final Runnable onIdle;

    /** Published to the event loop. */
    private volatile long timeoutNanos;

    private volatile long lastHeard;

    /** Owned by the event loop; null before the start. */
    private @Nullable Future<?> timer;

    /** Calls {@code onIdle}, which must not block, after each {@code timeout} of silence, at most once a second. */
    IdleTimer(Channel channel, Ticker ticker, Duration timeout, Runnable onIdle) {
        this.channel = channel;
        this.ticker = ticker;
        this.onIdle = onIdle;
        this.timeoutNanos = timeout.toNanos();
        this.lastHeard = ticker.nanos();
    }

    /** Sets the timer; on the event loop. */
    void start() {
        schedule(timeoutNanos);
    }

    /** Cancels the timer; on the event loop. */
    void stop() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    void timeout(Duration timeout) {
        timeoutNanos = timeout.toNanos();
        if (channel.isRegistered()) {
            channel.eventLoop().execute(this::start);
        }
    }

    void heard() {
        lastHeard = ticker.nanos();
    }

    boolean isIdle() {
        return nanosUntilIdle() <= 0;
    }

    private void schedule(long nanos) {
        stop();
        if (channel.isOpen()) {
            timer = channel.eventLoop().schedule(this::check, nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void check() {
        long rest = nanosUntilIdle();
        if (rest > 0) {
            schedule(rest);
            return;
        }
        schedule(Math.max(timeoutNanos, TimeUnit.SECONDS.toNanos(1)));
        onIdle.run();
    }

    private long nanosUntilIdle() {
        return lastHeard + timeoutNanos - ticker.nanos();
    }
}
