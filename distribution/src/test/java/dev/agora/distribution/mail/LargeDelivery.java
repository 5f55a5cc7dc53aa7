package dev.agora.distribution.mail;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** The time until a message with an attachment is answered 250, and the heap that the largest one takes. Such messages are files beside the log (ADR 8). */
final class LargeDelivery implements Row {
    private static final int NODES = 3;
    private static final int REPEATS = 9;
    private static final int LARGEST = 50_000_000;
    private static final List<Integer> SIZES = List.of(200_000, 5_000_000, LARGEST);
    private static final double MEGABYTE = 1e6;
    private static final int MEBIBYTE = 1024 * 1024;

    /** Between two messages that count, so that the search index has read the first. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** A line of {@code -Xlog:gc}, with the mebibytes that the collection left. */
    private static final Pattern COLLECTION = Pattern.compile("Pause Young .*M->(\\d+)M");

    @Override
    public String name() {
        return "large";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        List<NodeProcess> nodes = stage.agora(NODES, "-Xlog:gc");
        Door follower = Stage.door(nodes.getLast());
        List<Figure> figures = new ArrayList<>();
        for (int bytes : SIZES) {
            double theirs = times(stage, dovecot, bytes).median();
            warm(stage, follower, bytes);
            double ours = times(stage, follower, bytes).median();
            figures.add(Figure.of(
                    "LMTP " + Figure.number(bytes / MEGABYTE) + " MB, three nodes, given to a follower",
                    "ms",
                    theirs,
                    ours,
                    bytes == LARGEST ? Bar.atMost(ours, 1_500, "ms") : Bar.NONE));
        }
        double heap = extraHeap(stage, follower, nodes) / MEGABYTE;
        figures.add(Figure.of(
                "heap that the largest takes, on any node", "MB", Double.NaN, heap, Bar.atMost(heap, 64, "MB")));
        return figures;
    }

    private static void warm(Stage stage, Door server, int bytes) throws IOException {
        String account = Stage.accounts().getFirst();
        Ticker ticker = Ticker.system();
        long end = ticker.nanos() + stage.scale().warmUp().toNanos();
        try (LmtpSession session = new LmtpSession(server)) {
            while (end - ticker.nanos() > 0) {
                session.deliver(account, stage.letters().withAttachment(account, bytes));
            }
        }
    }

    private static Times times(Stage stage, Door server, int bytes) throws Exception {
        String account = Stage.accounts().getFirst();
        Times times = new Times();
        try (LmtpSession session = new LmtpSession(server)) {
            for (int repeat = 0; repeat < REPEATS; repeat++) {
                String message = stage.letters().withAttachment(account, bytes);
                stage.pass(PAUSE);
                times.take(() -> session.deliver(account, message));
            }
        }
        return times;
    }

    /** The most bytes that a collection left on any node while the largest messages came in, beyond its living objects before. */
    private static double extraHeap(Stage stage, Door given, List<NodeProcess> nodes) throws Exception {
        List<Heap> heaps = new ArrayList<>();
        for (NodeProcess node : nodes) {
            long living = new JavaMemory(node.pid()).living();
            heaps.add(new Heap(node, living, Files.readString(node.log()).length()));
        }
        var _ = times(stage, given, LARGEST);
        double most = Double.NEGATIVE_INFINITY;
        for (Heap heap : heaps) {
            most = Math.max(most, heap.growths().max().orElse(Double.NaN));
        }
        return most;
    }

    /** The bytes of a node's living objects, when its log had so many characters. */
    private record Heap(NodeProcess node, long living, int logged) {
        /** How many more bytes each later collection left. */
        DoubleStream growths() throws IOException {
            return COLLECTION
                    .matcher(Files.readString(node.log()).substring(logged))
                    .results()
                    .mapToDouble(left -> Double.parseDouble(left.group(1)) * MEBIBYTE - living);
        }
    }
}
