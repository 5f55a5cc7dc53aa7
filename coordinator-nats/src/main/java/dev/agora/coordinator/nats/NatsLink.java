package dev.agora.coordinator.nats;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to a server. Publishers hand payloads to the client; whoever keeps the link asks the server to answer for all that are under way,
 * and probes a quiet connection in the same way.
 */
final class NatsLink implements Link {
    private static final Logger LOG = LoggerFactory.getLogger(NatsLink.class);
    /** Reply subject of an empty message that asks the server for the right to publish; receivers skip it. */
    private static final String PROBE = "Agora-Probe";

    private static final int SILENT_PARTS = 2;
    /** One answer of the server counts for what was published within this time: asking for each payload costs more than sending it. */
    private static final Duration GATHER = Duration.ofMillis(2);

    /** A server tells its max_payload only to new connections, so one whose limit is too small ends after so many times timeoutRequest. */
    private static final int SMALL_LINK_TIMEOUTS = 3;

    private final long openedNanos = System.nanoTime();
    private final Connection connection;
    private final Attempt attempt;
    private final NatsSocket socket;
    private final String topic;
    private final NatsSettings settings;
    private final Window underWay;

    NatsLink(Connection connection, Attempt attempt, String topic, NatsSettings settings, Window underWay) {
        this.connection = connection;
        this.attempt = attempt;
        this.socket = Objects.requireNonNull(attempt.socket());
        this.topic = topic;
        this.settings = settings;
        this.underWay = underWay;
    }

    /** Subscribes, and fails unless the server lets this login subscribe and publish. */
    void admit(Inboxes arriving) throws InterruptedException {
        boolean answered = false;
        try {
            Dispatcher dispatcher = connection.createDispatcher(message -> {
                if (!PROBE.equals(message.getReplyTo())) {
                    arriving.offer(Payload.copyOf(message.getData()));
                }
            });
            dispatcher.subscribe(topic);
            askToPublish();
            answered = isAnswered();
        } catch (IllegalStateException ended) {
            LOG.debug("{}: the connection ended: {}", attempt.address(), ended.toString());
        }
        String refused = attempt.subscribeRefused();
        if (refused != null) {
            throw NatsErrors.noRight(attempt.address(), topic, refused);
        }
        if (!answered) {
            throw NatsErrors.ended(attempt, settings);
        }
    }

    @Override
    public void send(Window.Place sent) {
        byte[] bytes = sent.payload().toByteArray();
        try {
            connection.publish(topic, bytes);
        } catch (IllegalArgumentException tooLarge) {
            throw CoordinatorException.config(
                    "PAYLOAD_TOO_LARGE",
                    bytes.length + " bytes, but max_payload of NATS server " + attempt.address() + " is "
                            + connection.getMaxPayload() + "; raise it there to at least " + Payload.MAX_BYTES);
        } catch (IllegalStateException ended) {
            throw CoordinatorException.passing(
                    "NOT_CONNECTED", "the connection to NATS server " + attempt.address() + " has just ended");
        }
        if (attempt.takeDiscarded()) {
            throw CoordinatorException.passing("DISCARDED", "the client discarded the payload; publish again later");
        }
    }

    @Override
    public String tend() throws InterruptedException {
        underWay.await(settings.timeouts().probe());
        Thread.sleep(GATHER);
        if (attempt.publishRefused() != null && isConnected()) {
            underWay.answered(underWay.size(), complaint()); // Before the refusal is forgotten.
            askToPublish();
        }
        int count = underWay.size();
        if (attempt.subscribeRefused() != null || !isAnswered()) {
            throw NatsErrors.ended(attempt, settings);
        }
        CoordinatorException complaint = complaint();
        underWay.answered(count, attempt.publishRefused() == null ? null : complaint);
        if (complaint == null) {
            return "";
        }
        long lifeNanos = SMALL_LINK_TIMEOUTS * settings.timeouts().request().toNanos();
        if (attempt.publishRefused() == null && System.nanoTime() - openedNanos > lifeNanos) {
            throw complaint;
        }
        return complaint.getMessage();
    }

    @Override
    public List<Reading> readings() {
        return List.of(
                Reading.counter("sent_bytes", socket.sent()),
                Reading.counter("received_bytes", socket.received()),
                Reading.counter(
                        "client_dropped_payloads", connection.getStatistics().getDroppedCount()));
    }

    /** Asks for the right to publish without waiting; an earlier refusal is forgotten. */
    private void askToPublish() {
        attempt.forgetPublishRefused();
        connection.publish(topic, PROBE, new byte[0]);
    }

    /**
     * Waits until the server has taken all that was published before. False when it was silent for too long: it sent nothing, and
     * took nothing of what still waits in this process; false too when it did not get there within the time for a request.
     */
    private boolean isAnswered() throws InterruptedException {
        // in parts, so that a pause of this process itself is not taken for the server's silence
        Duration part = settings.timeouts().silence().dividedBy(SILENT_PARTS);
        int silentParts = 0;
        @Nullable Future<?> late = null;
        for (Duration waited = Duration.ZERO;
                waited.compareTo(settings.timeouts().request()) < 0;
                waited = waited.plus(part)) {
            long received = socket.received();
            long sent = socket.sent();
            try {
                if (waited.isZero()) {
                    connection.flush(part);
                } else {
                    late = late == null ? flushPatiently() : late;
                    late.get(part.toNanos(), TimeUnit.NANOSECONDS);
                }
                return isConnected(); // the client's flush returns as if answered when the connection ends under it
            } catch (TimeoutException | ExecutionException | IllegalStateException silent) {
                boolean taken = connection.outgoingPendingMessageCount() > 0 && socket.sent() > sent;
                silentParts = taken || socket.received() > received ? 0 : silentParts + 1;
                if (!isConnected() || silentParts == SILENT_PARTS) {
                    LOG.debug("{}: no answer: {}", attempt.address(), silent.toString());
                    return false;
                }
            }
        }
        return false;
    }

    /**
     * Asks once for all further parts of the wait. The client forgets a flush that timed out, so on a slow link no flush of one part would ever be
     * answered. The thread ends with the answer, the connection, or the time for a request.
     */
    private Future<?> flushPatiently() {
        FutureTask<Boolean> flush = new FutureTask<>(() -> {
            connection.flush(settings.timeouts().request());
            return true;
        });
        Thread.ofPlatform()
                .daemon()
                .name(Thread.currentThread().getName() + "-flush")
                .start(flush);
        return flush;
    }

    private boolean isConnected() {
        return connection.getStatus() == Connection.Status.CONNECTED;
    }

    /** What the operator must mend on the server although the connection works in part; null for nothing. */
    @Nullable
    CoordinatorException complaint() {
        String refused = attempt.publishRefused();
        if (refused != null) {
            return NatsErrors.noRight(attempt.address(), topic, refused);
        }
        long limit = connection.getMaxPayload();
        return limit > 0 && limit < Payload.MAX_BYTES ? NatsErrors.smallPayloads(attempt.address(), limit) : null;
    }

    /** Ends the socket first, so that no thread of the client waits for a server that is stuck. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        attempt.abort();
        try {
            connection.close();
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
