package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Asks each node again and again what {@code agora cluster explain} asks, and notes when a kind of trouble is named first. Each node has a thread. */
final class Explanations implements AutoCloseable {
    static final String HEAD = """
            | fault | kind of trouble | named in runs | after the harm, p50 / longest s | in these words | on |
            |---|---|---|---|---|---|""";

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Map<String, Said> first = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** When a kind of trouble was named, by {@link Ticker#system()}, and its words. */
    private record Said(long nanos, String words) {}

    /** A kind of trouble, how long after the harm it was named first, and its words. */
    record Named(String kind, Duration after, String words) {}

    /** Begins to ask these nodes, once none of them knows of a trouble any more. */
    Explanations(List<NodeProcess> nodes) {
        Patience.await(
                "no node names a trouble",
                () -> nodes.stream()
                        .allMatch(node -> node.status()
                                .filter(status -> status.path("troubles").isEmpty())
                                .isPresent()));
        nodes.forEach(node -> Thread.ofVirtual().name("explain").start(() -> watch(node)));
    }

    private void watch(NodeProcess node) {
        try {
            while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                for (JsonNode trouble : troubles(node)) {
                    Said said = new Said(
                            Ticker.system().nanos(), trouble.path("reason").asText());
                    first.putIfAbsent(trouble.path("kind").asText(), said);
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private static JsonNode troubles(NodeProcess node) {
        try {
            return node.ask(
                            "x:Cluster/get",
                            JsonNodeFactory.instance.objectNode().put("fresh", true))
                    .path("troubles");
        } catch (AdminException silent) {
            return JsonNodeFactory.instance.arrayNode();
        }
    }

    /** What was named so far; the harm began at {@code harmedNanos}. */
    List<Named> since(long harmedNanos) {
        return first.entrySet().stream()
                .map(each -> new Named(
                        each.getKey(), Duration.ofNanos(each.getValue().nanos - harmedNanos), each.getValue().words))
                .toList();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
