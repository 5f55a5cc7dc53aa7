package dev.agora.core.node.metrics;

import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Collects durations, for a plot of {@link History} and for a timer of the metrics. All threads may record; the history's lane takes the percentiles. */
final class Latencies {
    private static final long MOST_MICROS = TimeUnit.HOURS.toMicros(1);

    /** Published to those who record; null until the first step has passed, so that the start of the node does not wait for its classes. */
    private volatile @Nullable Recorder recorder;

    /** Published to those who record. */
    private volatile LongConsumer timer = _ -> {};

    private @Nullable Histogram spare;

    /** The median and the 99th percentile in milliseconds, with two significant digits; JSON's null where nothing was recorded. */
    record Percentiles(ValueNode median, ValueNode high) {
        static final Percentiles NONE = new Percentiles(NullNode.instance, NullNode.instance);
    }

    /** Records a duration; a negative one counts as 0, one of over an hour as an hour. */
    void record(long duration, TimeUnit unit) {
        long micros = Math.clamp(unit.toMicros(duration), 0, MOST_MICROS);
        timer.accept(micros);
        Recorder present = recorder;
        if (present != null) {
            present.recordValue(micros);
        }
    }

    /** Also gives each duration to {@code takeMicros}, from now on; it must not block. */
    void onRecorded(LongConsumer takeMicros) {
        timer = takeMicros;
    }

    /** The percentiles of what was recorded since the last call. */
    Percentiles take() {
        Recorder present = recorder;
        if (present == null) {
            recorder = new Recorder(MOST_MICROS, 2);
            return Percentiles.NONE;
        }
        Histogram times = present.getIntervalHistogram(spare);
        spare = times;
        return times.getTotalCount() == 0 ? Percentiles.NONE : new Percentiles(millis(times, 50), millis(times, 99));
    }

    private static ValueNode millis(Histogram times, double percentile) {
        long micros = times.medianEquivalentValue(times.getValueAtPercentile(percentile));
        return DoubleNode.valueOf(
                BigDecimal.valueOf(micros, 3).round(new MathContext(2)).doubleValue());
    }
}
