package dev.agora.core.bus;

import dev.agora.core.bus.engine.BusCounter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The present value of each {@link BusCounter}. Safe for all threads. */
public final class BusCounters {
    private final Map<BusCounter, LongAdder> counts = new EnumMap<>(BusCounter.class);

    BusCounters() {
        for (BusCounter counter : BusCounter.values()) {
            counts.put(counter, new LongAdder());
        }
    }

    /** One counter. */
    public long of(BusCounter counter) {
        return Objects.requireNonNull(counts.get(counter)).sum();
    }

    void count(BusCounter counter) {
        count(counter, 1);
    }

    void count(BusCounter counter, long more) {
        Objects.requireNonNull(counts.get(counter)).add(more);
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
