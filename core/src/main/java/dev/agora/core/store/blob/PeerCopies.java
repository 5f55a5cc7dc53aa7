package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.store.MessageCopies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks all other replicas at once for a small message, and takes the first answer that fits its digest. Safe for all threads. */
public final class PeerCopies implements MessageCopies {
    private static final Logger log = LoggerFactory.getLogger(PeerCopies.class);
    private static final String METHOD = "blob-row";

    private final NodeRpc rpc;
    private final Supplier<List<NodeId>> holders;
    private final Duration timeout;

    /** Asks the {@code holders}. Answers the other nodes from {@code own}, with no bytes for a message that it lacks. */
    public PeerCopies(NodeRpc rpc, Supplier<List<NodeId>> holders, MessageCopies own, Duration timeout) {
        this.rpc = rpc;
        this.holders = holders;
        this.timeout = timeout;
        rpc.serve(METHOD, (_, digest) -> own.find(BlobId.of(digest)).orElse(new byte[0]));
    }

    @Override
    public Optional<byte[]> find(BlobId blob) {
        CompletableFuture<Optional<byte[]>> first = new CompletableFuture<>();
        CompletableFuture<?>[] calls =
                holders.get().stream().map(node -> ask(node, blob, first)).toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(calls).whenComplete((_, _) -> first.complete(Optional.empty()));
        return first.join();
    }

    private CompletableFuture<byte[]> ask(NodeId node, BlobId blob, CompletableFuture<Optional<byte[]>> first) {
        return rpc.call(node, METHOD, blob.toByteArray(), timeout)
                .whenComplete((bytes, failed) -> {
                    if (failed != null) {
                        log.debug("node {} did not give message {}: {}", node, blob, failed.toString());
                    } else if (BlobId.of(Sha256.of(bytes)).equals(blob)) {
                        first.complete(Optional.of(bytes));
                    }
                })
                .toCompletableFuture();
    }
}
