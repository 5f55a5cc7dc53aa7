package dev.agora.core.rpc;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Node RPC between nodes of one process; nodes may be cut off. */
public final class InProcessNodes {
    /** Nodes that nobody reaches. */
    public final Set<NodeId> cut = ConcurrentHashMap.newKeySet();
    /** Calls so far. */
    public final AtomicInteger calls = new AtomicInteger();

    /** How long a call takes for each KiB that it carries, there and back. */
    public volatile Duration eachKibibyte = Duration.ZERO;

    private final Map<String, NodeRpc.Handler> handlers = new ConcurrentHashMap<>();

    /** Each running handler holds the read lock, which also guards {@link #isStopped}. */
    private final ReadWriteLock running = new ReentrantReadWriteLock();

    private boolean isStopped;

    /** Waits for the handlers that run, and drops the calls that are still on their way. */
    public void stop() {
        running.writeLock().lock();
        try {
            isStopped = true;
        } finally {
            running.writeLock().unlock();
        }
    }

    /** Runs a node's handler on the caller's thread. */
    public byte[] handle(NodeId node, String method, byte[] request) {
        return Objects.requireNonNull(handlers.get(node + " " + method)).handle(node, request);
    }

    /** What a node calls and serves by. */
    public NodeRpc of(NodeId self) {
        return new NodeRpc() {
            @Override
            public void serve(String method, Handler handler) {
                handlers.put(self + " " + method, handler);
            }

            @Override
            public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
                calls.incrementAndGet();
                Handler handler = handlers.get(node + " " + method);
                if (handler == null || cut.contains(node) || cut.contains(self)) {
                    return CompletableFuture.failedFuture(
                            new RpcException(RpcException.Kind.NOT_SENT, "node " + node + " is cut off", null));
                }
                CompletableFuture<byte[]> answer = carried(request).thenApplyAsync(_ -> arrive(handler, self, request));
                return eachKibibyte.isZero()
                        ? answer
                        : answer.thenCompose(InProcessNodes.this::carried)
                                .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
            }
        };
    }

    private byte[] arrive(NodeRpc.Handler handler, NodeId caller, byte[] request) {
        running.readLock().lock();
        try {
            if (isStopped) {
                throw new IllegalStateException("the nodes have stopped");
            }
            return handler.handle(caller, request);
        } finally {
            running.readLock().unlock();
        }
    }

    private CompletableFuture<byte[]> carried(byte[] bytes) {
        long nanos = eachKibibyte.toNanos() * (bytes.length / 1024);
        return nanos == 0
                ? CompletableFuture.completedFuture(bytes)
                : new CompletableFuture<byte[]>().completeOnTimeout(bytes, nanos, TimeUnit.NANOSECONDS);
    }
}
