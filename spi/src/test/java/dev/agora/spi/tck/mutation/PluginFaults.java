package dev.agora.spi.tck.mutation;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.tck.fault.Forwarding;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Classes that a node does not lend, and readings and remarks that mislead. */
final class PluginFaults {
    private static final String CLASSES = "worksInAClassLoaderOfItsOwn";
    private static final String READINGS = "givesFewReadingsAtAnyTimeAndCountersThatOnlyGrow";
    private static final String REMARK = "staysUpWhileItRemarksOnSomething";

    private PluginFaults() {}

    static List<Fault> all() {
        return List.of(
                Fault.of(
                        "asks the context class loader for a class that only tests have", CLASSES, PluginFaults::needy),
                counting(
                        "makes a reading for each payload",
                        sent -> IntStream.range(0, sent)
                                .mapToObj(each -> Reading.counter("payload_" + each, 1))
                                .toList()),
                counting(
                        "gives two readings one name",
                        sent -> List.of(Reading.counter("sent", sent), Reading.gauge("sent", sent))),
                counting("calls a gauge a counter", sent -> List.of(Reading.counter("free_places", 1_000_000L - sent))),
                counting(
                        "cannot give readings before its first payload",
                        sent -> List.of(Reading.counter("share", 1 / sent))),
                Fault.of("is degraded by a remark", REMARK, PluginFaults::alarmed),
                Fault.of("keeps its remark to itself", REMARK, PluginFaults::silent));
    }

    private static Coordinator needy(Coordinator sound) {
        return new Forwarding(sound) {
            @Override
            public void start() {
                try {
                    Thread.currentThread().getContextClassLoader().loadClass("org.awaitility.Awaitility");
                } catch (ClassNotFoundException missing) {
                    throw new IllegalStateException("a class is missing: " + missing.getMessage(), missing);
                }
                super.start();
            }
        };
    }

    /** Makes its readings of the number of payloads that it was given. */
    private static Fault counting(String name, IntFunction<List<Reading>> readings) {
        return Fault.of(name, READINGS, sound -> new Forwarding(sound) {
            private final AtomicInteger sent = new AtomicInteger();

            @Override
            public CompletionStage<Void> publish(Payload payload) {
                sent.incrementAndGet();
                return super.publish(payload);
            }

            @Override
            public List<Reading> readings() {
                return readings.apply(sent.get());
            }
        });
    }

    private static Coordinator alarmed(Coordinator sound) {
        return new Forwarding(sound) {
            @Override
            public CoordinatorHealth health() {
                CoordinatorHealth health = super.health();
                return remark().isEmpty() ? health : new CoordinatorHealth.Degraded(remark(), health.since());
            }
        };
    }

    private static Coordinator silent(Coordinator sound) {
        return new Forwarding(sound) {
            @Override
            public String remark() {
                return "";
            }
        };
    }
}
