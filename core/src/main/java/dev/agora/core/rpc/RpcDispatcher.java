package dev.agora.core.rpc;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Repeats;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The methods that this node serves, and the virtual threads that run them: at most {@value #MAX_RUNNING} at a time, the next is refused.
 * Knows nothing of sockets; the server that carries the calls hands them in with the caller's proven identity. That a method does not answer in
 * time is logged once until it does again. Safe for all threads.
 */
public final class RpcDispatcher implements AutoCloseable {
    /** Calls that may run at once. */
    static final int MAX_RUNNING = 4096;

    /** Bytes of the requests of one method that may run at once. A handler that waits for a hanging disk keeps its request, whatever the caller does. */
    static final long MAX_BYTES = 32L << 20;

    private static final Logger log = LoggerFactory.getLogger(RpcDispatcher.class);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);
    private static final Duration BETWEEN_FAILURES = Duration.ofSeconds(10);

    private final Map<String, Method> methods = new ConcurrentHashMap<>();
    /** Methods whose last call was late. */
    private final Set<String> late = ConcurrentHashMap.newKeySet();

    private final Map<String, Repeats> failures = new ConcurrentHashMap<>();
    private final Semaphore running = new Semaphore(MAX_RUNNING);
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("rpc-", 0).factory());

    /** Begins calls, which end in {@link RpcDispatcher#end}, and counts the bytes of their requests meanwhile. */
    private record Method(Consumer<Call> begin, AtomicLong bytes) {}

    private record Call(NodeId caller, String method, byte[] request, CompletableFuture<byte[]> answer) {}

    /** Serves {@code method}. @throws IllegalStateException when it is served already */
    void serve(String method, NodeRpc.Handler handler) {
        register(method, call -> threads.execute(() -> run(handler, call)));
    }

    /** The same for a handler that does not block, on the thread that hands the call in. */
    void serveAsync(String method, NodeRpc.AsyncHandler handler) {
        register(
                method,
                call -> handler.handle(call.caller, call.request)
                        .whenComplete((reply, failure) -> end(call, reply, failure)));
    }

    private void register(String method, Consumer<Call> begin) {
        if (methods.putIfAbsent(method, new Method(begin, new AtomicLong())) != null) {
            throw new IllegalStateException("method '" + method + "' is served already");
        }
    }

    /** Whether {@code method} is served. */
    public boolean serves(String method) {
        return methods.containsKey(method);
    }

    /** Runs a call. The future fails with {@link RpcException}; cancelling it interrupts the handler. */
    public CompletableFuture<byte[]> dispatch(NodeId caller, String method, byte[] request) {
        Method served = methods.get(method);
        if (served == null) {
            return refused("method '" + method + "' is not served here; the nodes run different versions");
        }
        if (threads.isShutdown()) {
            return refused("the node stops");
        }
        if (served.bytes.get() > MAX_BYTES) {
            return refused("calls of '" + method + "' with " + served.bytes + " bytes run already");
        }
        if (!running.tryAcquire()) {
            return refused(MAX_RUNNING + " calls run already");
        }
        Call call = new Call(caller, method, request, new CompletableFuture<>());
        served.bytes.addAndGet(request.length);
        try {
            served.begin.accept(call);
        } catch (RejectedExecutionException closed) {
            release(call);
            return refused("the node stops");
        } catch (RuntimeException | Error failure) {
            end(call, null, failure);
        }
        return call.answer;
    }

    private void run(NodeRpc.Handler handler, Call call) {
        Thread own = Thread.currentThread();
        var _ = call.answer.whenComplete((_, _) -> {
            if (call.answer.isCancelled()) {
                // Not on the connection's thread: an interrupt waits until a write to a file has ended.
                Thread.ofVirtual().name("rpc-cancel").start(own::interrupt);
            }
        });
        try {
            end(call, call.answer.isCancelled() ? null : handler.handle(call.caller, call.request), null);
        } catch (RuntimeException | Error failure) {
            end(call, null, failure);
        }
    }

    private void release(Call call) {
        running.release();
        Objects.requireNonNull(methods.get(call.method)).bytes.addAndGet(-call.request.length);
    }

    private void end(Call call, byte @Nullable [] reply, @Nullable Throwable failure) {
        release(call);
        if (failure != null) {
            call.answer.completeExceptionally(failed(call, Causes.unwrapped(failure)));
        } else if (reply != null) {
            sayInTime(call.method);
            call.answer.complete(reply);
        }
    }

    /** What the caller hears; logged here only when it is news. */
    private RpcException failed(Call call, Throwable failure) {
        String method = call.method;
        if (failure instanceof Error) {
            // Such as classes that do not fit: the caller must not wait for nothing.
            log.error("call {} of node {} broke", method, call.caller, failure);
            return new RpcException(RpcException.Kind.FAILED, "'" + method + "' broke: " + failure, failure);
        }
        if (failure instanceof TimeoutException) {
            return failed(
                    call, new RpcException(RpcException.Kind.UNKNOWN, "'" + method + "' is not done in time", failure));
        }
        if (failure instanceof RpcException known) {
            if (known.getCause() instanceof TimeoutException) {
                sayLate(method, call.caller, known);
            }
            return known;
        }
        if (Thread.currentThread().isInterrupted()) {
            log.debug("call {} of node {} was given up by its caller", method, call.caller);
        } else {
            sayFailed(method, call.caller, failure);
        }
        return new RpcException(RpcException.Kind.FAILED, "'" + method + "' failed: " + failure.getMessage(), failure);
    }

    /** Callers try again at once, so a lasting cause would fill the log. */
    private void sayFailed(String method, NodeId caller, Throwable failure) {
        long times = failures.computeIfAbsent(method, _ -> new Repeats(BETWEEN_FAILURES))
                .next();
        if (times > 0) {
            log.warn(
                    "call {} of node {} failed ({} such calls since this was last said)",
                    method,
                    caller,
                    times,
                    failure);
        }
    }

    private void sayLate(String method, NodeId caller, RuntimeException failure) {
        if (late.add(method)) {
            log.warn(
                    "call {} of node {} was not answered in time ({}); the next ones are not logged until one is",
                    method,
                    caller,
                    failure.getMessage());
        } else {
            log.debug("call {} of node {} was not answered in time ({})", method, caller, failure.getMessage());
        }
    }

    private void sayInTime(String method) {
        if (!late.isEmpty() && late.remove(method)) {
            log.info("call {} is answered in time again", method);
        }
    }

    private static CompletableFuture<byte[]> refused(String why) {
        return CompletableFuture.failedFuture(new RpcException(RpcException.Kind.NOT_SENT, why, null));
    }

    /** Interrupts what runs and waits 3 seconds for it. Idempotent. */
    @Override
    public void close() {
        Closing.stop("calls of other nodes", threads, CLOSE_LIMIT);
    }
}
