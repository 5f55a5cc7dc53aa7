package dev.agora.core.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.StateChanged;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The arithmetic of the last 15 minutes, on a clock that the test moves. */
class HistoryTest {
    private static final Instant BEGIN = Instant.parse("2026-12-21T10:00:00Z");
    private static final ClusterEvent DELIVERY =
            new StateChanged(new AccountId(7), Map.of(ChangeType.EMAIL_DELIVERY, new Position(4711)));

    private final Latencies deliveries = new Latencies();
    private Duration passed = Duration.ZERO;
    private long applied;
    private int sessions;
    private boolean isUpToDate = true;
    private long sequence;

    private History history(boolean isFrontEnd) {
        return new History(
                new History.Parts(() -> applied, isFrontEnd, () -> sessions, () -> isUpToDate),
                new Sources(() -> BEGIN.plus(passed), () -> passed.toNanos(), RandomSource.seeded(1)));
    }

    /** Lets steps pass, one after another. */
    private void pass(History history, int steps) {
        for (int step = 0; step < steps; step++) {
            passed = passed.plus(History.STEP);
            history.step(deliveries);
        }
    }

    /** A frame that another node published so long ago. */
    private void arrives(History history, long age) {
        long published = BEGIN.plus(passed).toEpochMilli() - age;
        history.event(new EventPlace(new NodeId(2), ++sequence, published), DELIVERY);
    }

    private static List<String> last(History history, String series, int steps) {
        JsonNode values = history.get(JsonNodeFactory.instance.objectNode()).path(series);
        assertThat(values).hasSize(History.STEPS);
        return values.valueStream()
                .skip(History.STEPS - steps)
                .map(JsonNode::toString)
                .toList();
    }

    @Test
    void countsItsOwnEventsAndThoseOfOthers() {
        History history = history(false);
        history.published(DELIVERY);
        arrives(history, 1);
        pass(history, 2);

        assertThat(last(history, "eventsPerSecond", 2)).containsExactly("0.4", "0.0");
    }

    @Test
    void givesTheRateOfEachStepAndItsSessions() {
        History history = history(false);
        pass(history, 1);
        applied = 62;
        sessions = 3;
        pass(history, 1);
        sessions = 4;
        pass(history, 1);

        assertThat(last(history, "messagesPerSecond", 4)).containsExactly("null", "null", "12.4", "0.0");
        assertThat(last(history, "sessions", 4)).containsExactly("null", "0", "3", "4");
        assertThat(history.get(JsonNodeFactory.instance.objectNode())
                        .path("ends")
                        .asText())
                .isEqualTo("2026-12-21T10:00:15Z");
    }

    @Test
    void leavesOutWhatAReplicaMakesUpFor() {
        History history = history(false);
        pass(history, 2);
        isUpToDate = false;
        applied = 5;
        pass(history, 1);
        isUpToDate = true;
        applied = 100_000;
        pass(history, 1);
        applied = 100_010;
        pass(history, 1);

        assertThat(last(history, "messagesPerSecond", 4)).containsExactly("0.0", "null", "null", "2.0");
    }

    @Test
    void closesStepsAsOneAfterAPauseOfTheProcess() {
        History history = history(false);
        pass(history, 2);
        applied = 40;
        passed = passed.plus(History.STEP.multipliedBy(4));
        for (int late = 0; late < 4; late++) {
            history.step(deliveries);
        }

        assertThat(last(history, "messagesPerSecond", 5)).containsExactly("0.0", "null", "null", "null", "2.0");
    }

    @Test
    void forgetsWhatIsOlderThanItsSteps() {
        History history = history(false);
        sessions = 1;
        pass(history, 1);
        sessions = 2;
        pass(history, History.STEPS);

        assertThat(last(history, "sessions", History.STEPS)).containsOnly("2");
    }

    @Test
    void givesMedianAndHighLatencyOfTheFramesOfAStep() {
        History history = history(false);
        pass(history, 1);
        for (int frame = 0; frame < 97; frame++) {
            arrives(history, 2);
        }
        for (int frame = 0; frame < 3; frame++) {
            arrives(history, 90);
        }
        pass(history, 1);
        arrives(history, -5);
        pass(history, 2);

        assertThat(last(history, "latencyMedianMillis", 4)).containsExactly("null", "2.0", "0.0", "null");
        assertThat(last(history, "latencyHighMillis", 4)).containsExactly("null", "90.0", "0.0", "null");
    }

    @Test
    void countsOnAFrontEndWhatTheBusTells() {
        History history = history(true);
        pass(history, 1);
        history.published(DELIVERY);
        arrives(history, 1);
        history.published(new StateChanged(new AccountId(7), Map.of(ChangeType.EMAIL, new Position(4712))));
        pass(history, 1);

        assertThat(last(history, "messagesPerSecond", 1)).containsExactly("0.4");
    }

    @Test
    void givesMedianAndHighLatencyOfDeliveries() {
        History history = history(false);
        pass(history, 1);

        for (long micros : List.of(700L, 1_400L, 250_000L)) {
            deliveries.record(micros, TimeUnit.MICROSECONDS);
        }
        pass(history, 2);

        assertThat(last(history, "deliveryMedianMillis", 2)).containsExactly("1.4", "null");
        assertThat(last(history, "deliveryHighMillis", 2)).containsExactly("250.0", "null");
    }
}
