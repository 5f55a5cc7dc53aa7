package dev.agora.distribution.mail;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** One node with a heap of 1 GiB that holds the event sources of thousands of clients, and tells all of them of a change. */
final class ManyStreams implements Row {
    private static final Duration STEP = Duration.ofMillis(5);
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int OTHER_FILES = 1100;
    private static final double KILOBYTE = 1e3;

    private final Ticker ticker = Ticker.system();

    @Override
    public String name() {
        return "streams";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        int wanted = Math.min(stage.scale().streams(), mostOfProcess());
        List<String> accounts = Stage.accounts();
        NodeProcess node = stage.agora(1, "-Xmx1g").getFirst();
        Door door = Stage.door(node);
        int port = node.status().orElseThrow().path("ports").path("jmap").asInt();
        try (EventSources streams = new EventSources(port);
                LmtpSession mail = new LmtpSession(door)) {
            long before = Footprint.needed(door);
            long begun = ticker.nanos();
            for (int stream = 0; stream < wanted; stream++) {
                streams.open(accounts.get(stream % accounts.size()), ProcessCluster.PASSWORD);
            }
            await(stage, streams, () -> streams.open() == wanted);
            double opened = seconds(begun);
            stage.pass(SETTLING);
            long after = Footprint.needed(door);

            begun = ticker.nanos();
            for (String account : accounts) {
                mail.deliver(account, stage.letters().next(account, Letters.USUAL_BYTES));
            }
            await(stage, streams, () -> streams.told() >= wanted);
            double told = seconds(begun);
            String many = Figure.number(wanted) + " event sources on one node with 1 GiB of heap";
            return List.of(
                    own(many + ", opened in", "s", opened),
                    own("a change to all of them, told to the last after", "s", told),
                    own("memory of each", "KB", (after - before) / KILOBYTE / wanted));
        }
    }

    /** Each connection is an open file of the node and of the client, and a process may have so many. */
    static int mostOfProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? (int) Math.min(Integer.MAX_VALUE, system.getMaxFileDescriptorCount() - OTHER_FILES)
                : Integer.MAX_VALUE;
    }

    private static Figure own(String what, String unit, double agora) {
        return Figure.of(what, unit, Double.NaN, agora, Bar.NONE);
    }

    private double seconds(long sinceNanos) {
        return (ticker.nanos() - sinceNanos) / (double) TimeUnit.SECONDS.toNanos(1);
    }

    private void await(Stage stage, EventSources streams, BooleanSupplier reached)
            throws IOException, InterruptedException {
        long limit = ticker.nanos() + LIMIT.toNanos();
        while (!reached.getAsBoolean()) {
            if (streams.lost() > 0 || ticker.nanos() > limit) {
                throw new IOException(streams.open() + " streams were answered, " + streams.lost() + " ended, "
                        + streams.told() + " states were told");
            }
            stage.pass(STEP);
        }
    }
}
