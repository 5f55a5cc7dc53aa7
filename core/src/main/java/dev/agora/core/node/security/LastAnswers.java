package dev.agora.core.node.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches each node's last answer to one question about itself. The others are asked while somebody looks, once a second
 * at most, and nobody has to wait for them. Safe for all threads.
 */
public final class LastAnswers {
    private static final Logger log = LoggerFactory.getLogger(LastAnswers.class);
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final String method;
    private final Supplier<ObjectNode> own;
    private final NodeRpc rpc;
    private final Membership membership;
    private final Ticker ticker;
    private final Map<NodeId, JsonNode> answers = new ConcurrentHashMap<>();
    private final AtomicLong asked;

    /** Answers the calls of {@code method} with {@code own} from now on. */
    public LastAnswers(String method, Supplier<ObjectNode> own, NodeRpc rpc, Membership membership, Ticker ticker) {
        this.method = method;
        this.own = own;
        this.rpc = rpc;
        this.membership = membership;
        this.ticker = ticker;
        this.asked = new AtomicLong(ticker.nanos() - FRESH.toNanos());
        rpc.serve(method, (_, _) -> Json.write(own.get()));
    }

    /** The answer of a node; empty when it has not answered yet. */
    public Optional<JsonNode> of(NodeId node) {
        if (node.equals(membership.view().self().id())) {
            return Optional.of(own.get());
        }
        long before = asked.get();
        long now = ticker.nanos();
        if (now - before >= FRESH.toNanos() && asked.compareAndSet(before, now)) {
            var _ = ask();
        }
        return Optional.ofNullable(answers.get(node));
    }

    /** The answers of the live nodes, this one included. */
    SortedMap<NodeId, JsonNode> ofLive() {
        SortedMap<NodeId, JsonNode> live = new TreeMap<>();
        membership.view().live().forEach(member -> of(member.id()).ifPresent(answer -> live.put(member.id(), answer)));
        return live;
    }

    /** Asks the others and waits for their answers, a second at most. */
    public void refresh() {
        CompletableFuture.allOf(ask().toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, FRESH.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private List<CompletableFuture<Void>> ask() {
        answers.keySet().removeIf(node -> membership.view().member(node).isEmpty());
        return membership.view().livePeers().stream()
                .map(member -> ask(member.id()))
                .toList();
    }

    private CompletableFuture<Void> ask(NodeId node) {
        return rpc.call(node, method, new byte[0], LIMIT)
                .thenAccept(answer -> take(node, answer))
                .exceptionally(silent -> {
                    log.debug("node {} does not answer {}: {}", node, method, silent.toString());
                    return null;
                })
                .toCompletableFuture();
    }

    private void take(NodeId node, byte[] answer) {
        try {
            answers.put(node, Json.read(answer));
        } catch (IOException malformed) {
            log.warn("node {} answers {} with no JSON; is it of another version?", node, method, malformed);
        }
    }
}
