package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Asks each node again and again what {@code agora cluster explain} asks, and notes when each trouble is named first. Each node has a thread. */
final class Explanations implements AutoCloseable {
    static final String HEAD = """
            | fault | kind of trouble | named in runs | after the harm, p50 / longest s | in these words | on |
            |---|---|---|---|---|---|""";

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** By kind and words, whatever their numbers. */
    private final Map<String, Said> first = new ConcurrentHashMap<>();

    private final CountDownLatch closed = new CountDownLatch(1);

    /** A trouble, when it was named first by {@link Ticker#system()}, and how often since. */
    private record Said(String kind, String words, long nanos, int times) {
        Said again() {
            return new Said(kind, words, nanos, times + 1);
        }
    }

    /** A kind of trouble, its most lasting words, and how long after the harm they were said first. */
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
                    String words =
                            trouble.path("reason").asText().replace(node.data().getParent() + "/", "");
                    Said said = new Said(
                            trouble.path("kind").asText(),
                            words,
                            Ticker.system().nanos(),
                            1);
                    first.merge(said.kind + said.words.replaceAll("[0-9]+", ""), said, (before, _) -> before.again());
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
        return first.values().stream()
                .collect(Collectors.toMap(
                        Said::kind, said -> said, BinaryOperator.maxBy(Comparator.comparingInt(Said::times))))
                .values()
                .stream()
                .map(said -> new Named(said.kind, Duration.ofNanos(said.nanos - harmedNanos), said.words))
                .toList();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
