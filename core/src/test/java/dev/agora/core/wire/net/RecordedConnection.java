package dev.agora.core.wire.net;

import dev.agora.core.model.AccountId;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A connection that keeps what is sent, and whose time the test moves. */
public final class RecordedConnection implements Connection {
    private final InetAddress peer;
    private final StringBuilder sent = new StringBuilder();
    private final List<Timer> timers = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private boolean isClosing;

    private record Timer(Duration due, Runnable task) {}

    /** A connection of that client. */
    public RecordedConnection(InetAddress peer) {
        this.peer = peer;
    }

    /** All that was sent. */
    public String sent() {
        return sent.toString();
    }

    /** Lets time pass, and then runs the tasks that are due. */
    public void advance(Duration time) {
        now = now.plus(time);
        List<Timer> due =
                timers.stream().filter(timer -> timer.due.compareTo(now) <= 0).toList();
        timers.removeAll(due);
        due.forEach(timer -> timer.task.run());
    }

    @Override
    public long id() {
        return 1;
    }

    @Override
    public InetAddress peer() {
        return peer;
    }

    @Override
    public boolean standsFor(InetAddress client) {
        return true;
    }

    @Override
    public boolean isSecure() {
        return false;
    }

    @Override
    public boolean isClosing() {
        return isClosing;
    }

    @Override
    public boolean canStartTls() {
        return false;
    }

    @Override
    public void send(byte[] bytes) {
        sent.append(new String(bytes, StandardCharsets.US_ASCII));
    }

    @Override
    public void send(ByteBuffer bytes) {
        sent.append(StandardCharsets.US_ASCII.decode(bytes));
    }

    @Override
    public void flush() {
        // Nothing waits.
    }

    @Override
    public void startTls(byte[] goAhead) {
        throw new IllegalStateException("STARTTLS is not offered");
    }

    @Override
    public void compress(byte[] goAhead) {
        throw new IllegalStateException("COMPRESS is not offered");
    }

    @Override
    public void known() {
        // Nobody counts.
    }

    @Override
    public void loggedIn(AccountId account) {
        // Nobody counts.

    }

    @Override
    public void rest() {
        // Nothing is held.
    }

    @Override
    public void close() {
        isClosing = true;
    }

    @Override
    public void cutAfter(Duration delay, BooleanSupplier isDue) {}

    @Override
    public void idleTimeout(Duration timeout) {
        // Nobody waits here.
    }

    @Override
    public void post(Runnable task) {
        task.run();
    }

    @Override
    public Runnable after(Duration delay, Runnable task) {
        Timer timer = new Timer(now.plus(delay), task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }
}
