package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Asks each node again and again what {@code agora cluster explain} asks, and notes when each {@link Diagnosis} is made first. Each question has a thread, since its answer may take a second. */
final class Explanations implements AutoCloseable {
    static final String HEAD = """
            | fault | named in runs | counted from | p50 / longest s | in these words | on |
            |---|---|---|---|---|---|""";

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final List<Diagnosis> expected;
    private final Map<Diagnosis, Said> first = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Words, when they were said, and when the node that said them had last failed to take a question; by {@link Ticker#system()}. */
    private record Said(String words, long nanos, long absentNanos) {}

    /** The first words that fitted a diagnosis, and how long they took. */
    record Named(Diagnosis diagnosis, Duration after, String words) {}

    /** Begins to ask these nodes, once none of them says the expected words any more. */
    Explanations(List<NodeProcess> nodes, List<Diagnosis> expected) {
        this.expected = expected;
        Patience.await(
                "no node names the fault before it has struck",
                () -> nodes.stream()
                        .flatMap(node -> status(node).path("troubles").valueStream())
                        .noneMatch(trouble -> expected.stream().anyMatch(diagnosis -> diagnosis.fits(trouble))));
        nodes.forEach(node -> Thread.ofVirtual().name("explain").start(() -> watch(node)));
    }

    private void watch(NodeProcess node) {
        AtomicLong absentNanos = new AtomicLong(Ticker.system().nanos());
        try {
            while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                Thread.startVirtualThread(() -> ask(node, absentNanos));
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void ask(NodeProcess node, AtomicLong absentNanos) {
        long asked = Ticker.system().nanos();
        JsonNode status = status(node);
        if (status.isEmpty()) {
            absentNanos.accumulateAndGet(asked, Math::max);
        }
        for (JsonNode trouble : status.path("troubles")) {
            String words = trouble.path("reason").asText().replace(node.data().getParent() + "/", "");
            Said said = new Said(words, Ticker.system().nanos(), absentNanos.get());
            boolean isOwn = trouble.path("node").equals(status.path("node"));
            expected.stream()
                    .filter(diagnosis -> diagnosis.fits(trouble) && (isOwn || !diagnosis.showsAtStart()))
                    .forEach(diagnosis -> first.putIfAbsent(diagnosis, said));
        }
    }

    /** Empty when the node takes no question. */
    private static JsonNode status(NodeProcess node) {
        try {
            return node.ask(
                    "x:Cluster/get", JsonNodeFactory.instance.objectNode().put("fresh", true));
        } catch (AdminException silent) {
            return JsonNodeFactory.instance.objectNode();
        }
    }

    /** What was named so far; the harm began at {@code harmedNanos}. */
    List<Named> since(long harmedNanos) {
        List<Named> named = new ArrayList<>();
        first.forEach((diagnosis, said) -> named.add(new Named(
                diagnosis,
                Duration.ofNanos(said.nanos - (diagnosis.showsAtStart() ? said.absentNanos : harmedNanos)),
                said.words)));
        return named;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
