package dev.agora.core.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Calls to and from other nodes. Safe for all threads; never blocks the caller. */
public interface NodeRpc {
    /** Largest request or answer in bytes. */
    int MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

    /** Serves {@code method}; to be called before the server starts. Names are lower case with dashes, such as {@code store-submit-batch}. */
    void serve(String method, Handler handler);

    /** Serves a method whose requests and answers are Protocol Buffers. A request that cannot be read fails its call. */
    default <T> void serveRecords(String method, Parser<T> requests, BiFunction<NodeId, T, MessageLite> handler) {
        serve(method, (caller, request) -> {
            try {
                return handler.apply(caller, requests.parseFrom(request)).toByteArray();
            } catch (InvalidProtocolBufferException garbage) {
                throw new IllegalArgumentException("unreadable " + method + " of node " + caller, garbage);
            }
        });
    }

    /** Like {@link #serve}, for a handler that does not block: it begins on the thread that took the call, which spares waking another one. */
    default void serveAsync(String method, AsyncHandler handler) {
        serve(
                method,
                (caller, request) ->
                        handler.handle(caller, request).toCompletableFuture().join());
    }

    /**
     * Calls {@code method} on a member by its node id, whose address comes from membership. The stage fails with {@link RpcException}; it never
     * stays open longer than {@code timeout}. What depends on it runs on a thread of the connection, so it must not block.
     */
    CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout);

    /** The same for an answer in Protocol Buffers. The stage also fails when the answer cannot be read. */
    default <T> CompletionStage<T> callForRecord(
            NodeId node, String method, byte[] request, Parser<T> answers, Duration timeout) {
        return call(node, method, request, timeout).thenApply(answer -> {
            try {
                return answers.parseFrom(answer);
            } catch (InvalidProtocolBufferException garbage) {
                throw new IllegalArgumentException("unreadable answer of node " + node + " to " + method, garbage);
            }
        });
    }

    /** Answers calls of one method. Runs on a virtual thread and may block. */
    @FunctionalInterface
    interface Handler {
        /** Answers a request of {@code caller}, whose node id its certificate proves (possession of the cluster key). */
        byte[] handle(NodeId caller, byte[] request);
    }

    /** Answers calls of one method without blocking. */
    @FunctionalInterface
    interface AsyncHandler {
        /** As {@link Handler#handle}; the stage must end within a bounded time. */
        CompletionStage<byte[]> handle(NodeId caller, byte[] request);
    }
}
