package dev.agora.core.bus.switching;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.ClusterId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.store.command.CoordinatorCodec;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.store.row.StoredCoordinator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the stored coordinator setting from peers, and serves it to them. A front end needs that, and a node that was
 * down or is behind. Remembers the answer with the highest revision of each cluster. Safe for all threads.
 */
final class ValueCalls {
    /** Node call that asks for the row; answered with no bytes where there is none. */
    static final String METHOD = "coordinator-value";

    private static final Logger log = LoggerFactory.getLogger(ValueCalls.class);
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final Membership membership;
    private final NodeRpc rpc;
    /** By the cluster of the node that told it: the revisions of two clusters do not compare. */
    private final Map<Optional<ClusterId>, Optional<StoredCoordinator>> told = new ConcurrentHashMap<>();

    ValueCalls(
            Membership membership, NodeRpc rpc, CoordinatorFields fields, Supplier<Optional<StoredCoordinator>> own) {
        this.membership = membership;
        this.rpc = rpc;
        rpc.serve(
                METHOD,
                (caller, request) -> later(own.get(), latest())
                        .map(fields::sealAnew)
                        .map(CoordinatorCodec::encode)
                        .orElse(new byte[0]));
    }

    /** The latest that a peer of this node's cluster told, or any peer while this node has no cluster. Does not ask. */
    Optional<StoredCoordinator> latest() {
        Optional<ClusterId> own = membership.view().self().metadata().cluster();
        return own.isPresent()
                ? told.getOrDefault(own, Optional.empty())
                : told.values().stream().reduce(Optional.empty(), ValueCalls::later);
    }

    /** Asks all live peers that hold the row; the stage completes when each has answered or its time is over, and never fails. */
    CompletableFuture<Void> ask() {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (Member member : membership.view().livePeers()) {
            if (member.hasReplica()) {
                calls.add(rpc.call(member.id(), METHOD, new byte[0], LIMIT)
                        .thenAccept(answer -> learn(member, answer))
                        .exceptionally(failure -> {
                            log.debug("node {} did not tell its coordinator: {}", member.id(), failure.toString());
                            return null;
                        })
                        .toCompletableFuture());
            }
        }
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
    }

    /** The one of two that is later. */
    static Optional<StoredCoordinator> later(Optional<StoredCoordinator> one, Optional<StoredCoordinator> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.or(() -> other);
        }
        return one.get().revision() >= other.get().revision() ? one : other;
    }

    private void learn(Member from, byte[] answer) {
        if (answer.length == 0) {
            return;
        }
        try {
            told.merge(from.metadata().cluster(), Optional.of(CoordinatorCodec.decode(answer)), ValueCalls::later);
        } catch (StoreFormatException newer) {
            log.warn("a peer told a coordinator that this node cannot read: {}", newer.getMessage());
        }
    }
}
