package dev.agora.coordinator.nats;

import dev.agora.spi.EventReporter;
import dev.agora.spi.ServerAddress;
import io.nats.client.Connection;
import io.nats.client.ConnectionListener;
import io.nats.client.Consumer;
import io.nats.client.ErrorListener;
import io.nats.client.Message;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the client library's events for one connection, from the first dial to its end. Called on the client's
 * threads, which it never holds up; read by the link.
 */
final class Attempt implements ErrorListener, ConnectionListener {
    private static final Logger LOG = LoggerFactory.getLogger(Attempt.class);
    private static final int KEPT = 8;

    private final ServerAddress address;
    private final Runnable onEnd;
    private final EventReporter reporter;
    private final ConcurrentLinkedDeque<Exception> failures = new ConcurrentLinkedDeque<>();
    private volatile @Nullable String publishRefused;
    private volatile @Nullable String subscribeRefused;
    private volatile @Nullable String serverError;
    private volatile @Nullable NatsSocket socket;
    private @Nullable Thread connecting; // guarded by this
    private boolean interrupted; // guarded by this
    private volatile boolean discarded;
    private volatile boolean aborted;

    /** Tells {@code onEnd} that the connection ended, and {@code reporter} that the client dropped payloads. */
    Attempt(ServerAddress address, Runnable onEnd, EventReporter reporter) {
        this.address = address;
        this.onEnd = onEnd;
        this.reporter = reporter;
    }

    ServerAddress address() {
        return address;
    }

    /** The last failures, newest first. */
    List<Exception> failures() {
        return List.copyOf(failures);
    }

    /** The server's last error text that is not about a right. */
    @Nullable
    String serverError() {
        return serverError;
    }

    /** The server's refusal of a publish that was not forgotten; null for none. */
    @Nullable
    String publishRefused() {
        return publishRefused;
    }

    void forgetPublishRefused() {
        publishRefused = null;
    }

    /** The server's refusal of the subscription. */
    @Nullable
    String subscribeRefused() {
        return subscribeRefused;
    }

    /** Whether the client discarded a payload since the last call; asked by the thread that published. */
    boolean takeDiscarded() {
        boolean was = discarded;
        discarded = false;
        return was;
    }

    void dials(NatsSocket made) {
        socket = made;
        if (aborted) {
            abort();
        }
    }

    /** The last socket that the client made, which is the one it connected. */
    @Nullable
    NatsSocket socket() {
        return socket;
    }

    /** Ends the socket under the client, whatever it waits for. */
    void abort() {
        aborted = true;
        NatsSocket open = socket;
        if (open != null) {
            try {
                open.close();
            } catch (IOException alreadyGone) {
                LOG.debug("{}: closing the socket failed: {}", address, alreadyGone.toString());
            }
        }
    }

    @Override
    public void errorOccurred(Connection conn, String error) {
        String lower = error.toLowerCase(Locale.ROOT);
        if (lower.contains("subscription")) { // It lacks the right, or is one too many.
            subscribeRefused = error;
        } else if (lower.contains("permissions violation")) {
            publishRefused = error;
        } else {
            serverError = error;
        }
        LOG.debug("{}: the server says: {}", address, error);
    }

    /** The caller connects from now on; an end of the connection interrupts it, as the client would wait its whole timeout. */
    synchronized void connects() {
        connecting = Thread.currentThread();
    }

    /** The caller connects no more; whether it was interrupted. */
    synchronized boolean connectsNoMore() {
        connecting = null;
        if (interrupted) {
            Thread.interrupted(); // it was ours, and it has done its work
        }
        return interrupted;
    }

    /** The connection ended under the client. */
    void ended(Exception failure) {
        exceptionOccurred(null, failure);
        synchronized (this) {
            Thread waiting = connecting;
            if (waiting != null) {
                interrupted = true;
                waiting.interrupt();
            }
        }
    }

    @Override
    public void exceptionOccurred(@Nullable Connection conn, Exception failure) {
        failures.addFirst(failure);
        while (failures.size() > KEPT) {
            failures.pollLast();
        }
        LOG.debug("{}: {}", address, failure.toString());
    }

    @Override
    public void slowConsumerDetected(Connection conn, Consumer slow) {
        reporter.possibleGap("the client of NATS dropped payloads, " + slow.getDroppedCount() + " so far");
    }

    @Override
    public void messageDiscarded(Connection conn, Message msg) {
        discarded = true;
    }

    @Override
    @SuppressWarnings("deprecation") // the client's only abstract method for it
    public void connectionEvent(Connection conn, Events type) {
        switch (type) {
            case DISCONNECTED, CLOSED -> onEnd.run();
            case LAME_DUCK -> LOG.info("{}: the server says that it will stop soon", address);
            default -> LOG.debug("{}: {}", address, type);
        }
    }
}
