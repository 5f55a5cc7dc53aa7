package dev.agora.core.node.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches each node's last answer to one question about itself. The others are asked while somebody looks, three times a
 * second at most. Only the first look after a pause, or long after a failed call, waits for them, and briefly. An answer that is five seconds old is
 * not shown. Safe for all threads.
 */
public final class LastAnswers {
    private static final Logger log = LoggerFactory.getLogger(LastAnswers.class);
    private static final Duration FRESH = Duration.ofMillis(300);
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Duration STALE = Duration.ofSeconds(5);
    private static final Duration BRIEFLY = Duration.ofMillis(250);

    /** More than an Ethernet frame holds, so that a link which loses only large packets shows while no mail comes. */
    private static final int QUESTION_BYTES = 2000;

    private final String method;
    private final Supplier<ObjectNode> own;
    private final NodeRpc rpc;
    private final Membership membership;
    private final Ticker ticker;
    private final Map<NodeId, Answer> answers = new ConcurrentHashMap<>();

    /** When each node was first asked in vain since its last answer, and since the last pause. */
    private final Map<NodeId, Long> owedSince = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private long askedNanos;

    /** The round of calls after the last pause; guarded by this. */
    private CompletableFuture<Void> awaited = CompletableFuture.completedFuture(null);

    private record Answer(JsonNode json, long nanos) {}

    /** Answers the calls of {@code method} with {@code own} from now on. */
    public LastAnswers(String method, Supplier<ObjectNode> own, NodeRpc rpc, Membership membership, Ticker ticker) {
        this.method = method;
        this.own = own;
        this.rpc = rpc;
        this.membership = membership;
        this.ticker = ticker;
        this.askedNanos = ticker.nanos() - STALE.toNanos();
        rpc.serve(method, (_, _) -> Json.write(own.get()));
    }

    /** The answer of a node; empty when it has not answered lately. */
    public Optional<JsonNode> of(NodeId node) {
        if (node.equals(membership.view().self().id())) {
            return Optional.of(own.get());
        }
        look().join();
        return Optional.ofNullable(answers.get(node))
                .filter(answer -> ticker.nanos() - answer.nanos < STALE.toNanos())
                .map(Answer::json);
    }

    /** Asks the others when that is due. Returns what to wait for, which is done unless their last answers are stale or about to be. */
    private synchronized CompletableFuture<Void> look() {
        if (ticker.nanos() - askedNanos >= FRESH.toNanos()) {
            var _ = ask(ticker.nanos());
        }
        return awaited;
    }

    /** The answers of the live nodes, this one included. */
    SortedMap<NodeId, JsonNode> ofLive() {
        SortedMap<NodeId, JsonNode> live = new TreeMap<>();
        membership.view().live().forEach(member -> of(member.id()).ifPresent(answer -> live.put(member.id(), answer)));
        return live;
    }

    /** Asks the others and waits for their answers, a second at most. Returns those that gave none, as {@link #overdue} does. */
    public Map<NodeId, Long> refresh() {
        long begun = ticker.nanos();
        ask(begun)
                .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return owedAt(begun);
    }

    /** The nodes that have given no answer for a second, each with the ticker's time of the first such call. Known only while somebody goes on looking. */
    public Map<NodeId, Long> overdue() {
        look().join();
        return owedAt(ticker.nanos() - PATIENCE.toNanos());
    }

    private Map<NodeId, Long> owedAt(long nanos) {
        Map<NodeId, Long> owed = new HashMap<>(owedSince);
        owed.values().removeIf(since -> since - nanos > 0);
        return owed;
    }

    private synchronized CompletableFuture<Void> ask(long now) {
        // A node that failed the last call may be back, and gets the time to say so.
        boolean isInDoubt = !owedSince.isEmpty() && now - askedNanos >= PATIENCE.toNanos();
        boolean endsPause = now - askedNanos >= STALE.minus(PATIENCE).toNanos();
        List<NodeId> peers = peers();
        answers.keySet().removeIf(node -> membership.view().member(node).isEmpty());
        owedSince.keySet().removeIf(node -> endsPause || !peers.contains(node));
        peers.forEach(node -> owedSince.merge(node, now, Math::min));
        CompletableFuture<Void> round =
                CompletableFuture.allOf(peers.stream().map(this::ask).toArray(CompletableFuture[]::new));
        if (endsPause || isInDoubt) {
            awaited = round.copy().completeOnTimeout(null, BRIEFLY.toMillis(), TimeUnit.MILLISECONDS);
        }
        askedNanos = now;
        return round;
    }

    private List<NodeId> peers() {
        return membership.view().livePeers().stream().map(Member::id).toList();
    }

    private CompletableFuture<Void> ask(NodeId node) {
        return rpc.call(node, method, new byte[QUESTION_BYTES], LIMIT)
                .thenAccept(answer -> take(node, answer))
                .exceptionally(silent -> {
                    log.debug("node {} does not answer {}: {}", node, method, silent.toString());
                    return null;
                })
                .toCompletableFuture();
    }

    private void take(NodeId node, byte[] answer) {
        owedSince.remove(node);
        try {
            answers.put(node, new Answer(Json.read(answer), ticker.nanos()));
        } catch (IOException malformed) {
            log.warn("node {} answers {} with no JSON; is it of another version?", node, method, malformed);
        }
    }
}
