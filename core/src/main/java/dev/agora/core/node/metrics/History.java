package dev.agora.core.node.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.StateChanged;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.metrics.Latencies.Percentiles;
import dev.agora.core.runtime.Sources;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The last 15 minutes of a node in steps of 5 seconds, for the plots of the web interface. The bus tells it of events; a lane calls {@link #step}, which
 * owns all that is not said to be published.
 */
public final class History implements BusListener {
    static final Duration STEP = Duration.ofSeconds(5);
    static final int STEPS = 180;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Parts parts;
    private final Sources sources;
    private final long begun;
    private final LongAdder heard = new LongAdder();
    private final LongAdder events = new LongAdder();
    private final Latencies notifications = new Latencies();
    private long closedSteps;
    private long closedAt;
    private long countedMessages;
    private boolean wasUpToDate;

    /** The last frame that was measured; confined to the bus. */
    private @Nullable EventPlace measured;

    /** Published to those who ask. */
    private volatile Shown shown;

    /**
     * The counts and facts that each step samples.
     *
     * @param applied messages that the replica of this node has brought to recipients so far
     * @param isFrontEnd whether there is no replica, so that deliveries are known by the bus alone
     * @param isUpToDate whether the node takes part in its cluster; what it makes up for did not happen now
     */
    public record Parts(LongSupplier applied, boolean isFrontEnd, IntSupplier sessions, BooleanSupplier isUpToDate) {}

    /** Knows of nothing yet. */
    public History(Parts parts, Sources sources) {
        this.parts = parts;
        this.sources = sources;
        this.begun = sources.ticker().nanos();
        this.closedAt = begun;
        this.shown = new Shown(sources.clock().instant(), Collections.nCopies(STEPS, Step.UNKNOWN));
    }

    /** An event that this node published. */
    public void published(ClusterEvent event) {
        events.increment();
        if (event instanceof StateChanged changed && changed.positions().containsKey(ChangeType.EMAIL_DELIVERY)) {
            heard.increment();
        }
    }

    @Override
    public void event(EventPlace place, ClusterEvent event) {
        published(event);
        if (place.publishedMillis() > 0 && !place.equals(measured)) {
            measured = place;
            notifications.record(sources.clock().millis() - place.publishedMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // What was lost has no time of arrival.
    }

    /** How long each frame of another node was on its way. */
    Latencies notifications() {
        return notifications;
    }

    /** Closes the step that has passed. A lane that was held up calls several times in a row: the first call closes all of them as one. */
    void step(Latencies deliveries) {
        long now = sources.ticker().nanos();
        long passed = (now - begun) / STEP.toNanos();
        if (passed == closedSteps) {
            return;
        }
        List<Step> steps = new ArrayList<>(shown.steps);
        steps.addAll(Collections.nCopies((int) Math.min(passed - closedSteps - 1, STEPS), Step.UNKNOWN));
        steps.add(close(now, deliveries));
        closedSteps = passed;
        closedAt = now;
        shown = new Shown(sources.clock().instant(), List.copyOf(steps.subList(steps.size() - STEPS, steps.size())));
    }

    private Step close(long now, Latencies deliveries) {
        long messages = parts.isFrontEnd ? heard.sum() : parts.applied.getAsLong();
        double seconds = (now - closedAt) / 1e9;
        boolean isUpToDate = parts.isUpToDate.getAsBoolean();
        ValueNode rate = isUpToDate && wasUpToDate ? rate(messages - countedMessages, seconds) : JSON.nullNode();
        countedMessages = messages;
        wasUpToDate = isUpToDate;
        ValueNode told = rate(events.sumThenReset(), seconds);
        ValueNode sessions = JSON.numberNode(parts.sessions.getAsInt());
        return new Step(rate, told, notifications.take(), deliveries.take(), sessions);
    }

    private static ValueNode rate(long count, double seconds) {
        return JSON.numberNode(Math.round(count / seconds * 10) / 10.0);
    }

    /** The steps as JSON, the oldest first; null where nothing is known. Safe for all threads. */
    public JsonNode get(JsonNode arguments) {
        Shown now = shown;
        ObjectNode history = JSON.objectNode()
                .put("stepSeconds", STEP.toSeconds())
                .put("ends", now.ends.truncatedTo(ChronoUnit.MILLIS).toString());
        history.set("messagesPerSecond", now.series(Step::messagesPerSecond));
        history.set("eventsPerSecond", now.series(Step::eventsPerSecond));
        history.set("latencyMedianMillis", now.series(step -> step.notifications.median()));
        history.set("latencyHighMillis", now.series(step -> step.notifications.high()));
        history.set("deliveryMedianMillis", now.series(step -> step.deliveries.median()));
        history.set("deliveryHighMillis", now.series(step -> step.deliveries.high()));
        history.set("sessions", now.series(Step::sessions));
        return history;
    }

    /** The steps, and when the last one ended. */
    private record Shown(Instant ends, List<Step> steps) {
        ArrayNode series(Function<Step, ValueNode> value) {
            return JSON.arrayNode(STEPS).addAll(steps.stream().map(value).toList());
        }
    }

    /** What was measured in one step. */
    private record Step(
            ValueNode messagesPerSecond,
            ValueNode eventsPerSecond,
            Percentiles notifications,
            Percentiles deliveries,
            ValueNode sessions) {
        static final Step UNKNOWN =
                new Step(JSON.nullNode(), JSON.nullNode(), Percentiles.NONE, Percentiles.NONE, JSON.nullNode());
    }
}
