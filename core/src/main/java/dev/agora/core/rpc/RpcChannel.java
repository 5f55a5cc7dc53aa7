package dev.agora.core.rpc;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Hosts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientStreamTracer;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * One connection to another node, kept and re-used until nobody used it for long; gRPC re-opens it when it is needed or broke. A host name is
 * looked up on a thread of gRPC, never the caller's, and again after failures: within half a minute, as long as Java remembers an answer, a
 * node that moved under its name is found. Safe for all threads.
 */
final class RpcChannel {
    /** Fixed, because gRPC finds a size of its own by sending pings beside the calls. */
    private static final int WINDOW_BYTES = 4 * 1024 * 1024;

    private final HostPort address;
    private final SslContext tls;
    private final ManagedChannel channel;
    private final Runnable onDisconnect;
    private volatile boolean closing;
    private volatile boolean silent; // Written by whichever thread ends a call.

    /** Makes a channel whose peer must prove {@code serverName}. */
    RpcChannel(HostPort address, String serverName, SslContext tls, Duration inactivity, Runnable onDisconnect) {
        this.address = address;
        this.tls = tls;
        this.onDisconnect = onDisconnect;
        NettyChannelBuilder builder = HostResolver.channelTo(address)
                .sslContext(tls)
                .disableServiceConfigLookUp()
                .overrideAuthority(serverName)
                .proxyDetector(target -> null)
                .directExecutor() // Whoever waits for an answer is woken by the thread that read it.
                .keepAliveTime(RpcMethods.PING_AFTER.toSeconds(), TimeUnit.SECONDS)
                // On Linux gRPC also makes it the time for which sent bytes may go unacknowledged.
                .keepAliveTimeout(RpcMethods.SILENCE_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .idleTimeout(inactivity.toNanos(), TimeUnit.NANOSECONDS)
                .disableRetry()
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(NodeRpc.MAX_MESSAGE_BYTES + 1024);
        this.channel = builder.build();
        watch(channel.getState(false));
    }

    /** Whether it was made with that TLS, and not with one that was given up since. */
    boolean isOf(SslContext present) {
        return tls.equals(present);
    }

    HostPort address() {
        return address;
    }

    /** A node of another cluster than {@code cluster} refuses the call. */
    CompletableFuture<byte[]> call(String method, byte[] request, Duration timeout, Optional<ClusterId> cluster) {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        AtomicBoolean sent = new AtomicBoolean();
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .withStreamTracerFactory(new SentWatch(sent));
        Metadata headers = new Metadata();
        cluster.ifPresent(meant -> headers.put(RpcMethods.CLUSTER, meant.toString()));
        var call = MetadataUtils.newAttachHeadersInterceptor(headers)
                .interceptCall(RpcMethods.descriptor(method), options, channel);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(call, request, new StreamObserver<byte[]>() {
            @Override
            public void onNext(byte[] value) {
                silent = false;
                answer.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                Status.Code code = Status.fromThrowable(failure).getCode();
                silent = isSilence(code);
                if (code == Status.Code.FAILED_PRECONDITION && !Hosts.isNumber(address.host())) {
                    channel.enterIdle(); // A connection that works is kept, so the name would never be looked up again.
                }
                answer.completeExceptionally(translate(method, timeout, failure, sent.get()));
            }

            @Override
            public void onCompleted() {
                if (!answer.isDone()) {
                    answer.completeExceptionally(
                            new RpcException(RpcException.Kind.UNKNOWN, "'" + method + "' brought no answer", null));
                }
            }
        });
        var _ = answer.whenComplete((bytes, failure) -> {
            if (answer.isCancelled()) {
                call.cancel("the caller gave up", null);
            }
        });
        return answer;
    }

    private RpcException translate(String method, Duration timeout, Throwable failure, boolean sent) {
        Status status = failure instanceof StatusRuntimeException known ? known.getStatus() : Status.UNKNOWN;
        String words = "'" + method + "' on " + address + ": " + status.getDescription();
        return switch (status.getCode()) {
            case ABORTED -> new RpcException(RpcException.Kind.FAILED, words, failure);
            case UNIMPLEMENTED, RESOURCE_EXHAUSTED, UNAUTHENTICATED, FAILED_PRECONDITION ->
                new RpcException(RpcException.Kind.NOT_SENT, words, failure);
            case DEADLINE_EXCEEDED ->
                new RpcException(
                        sent ? RpcException.Kind.UNKNOWN : RpcException.Kind.NOT_SENT,
                        "'" + method + "' on " + address + ": no answer within " + timeout,
                        failure);
            default -> new RpcException(sent ? RpcException.Kind.UNKNOWN : RpcException.Kind.NOT_SENT, words, failure);
        };
    }

    private void watch(ConnectivityState before) {
        channel.notifyWhenStateChanged(before, () -> {
            ConnectivityState now = channel.getState(false);
            if (now == ConnectivityState.SHUTDOWN || closing) {
                return;
            }
            if (before == ConnectivityState.READY) {
                onDisconnect.run();
            }
            watch(now);
        });
    }

    private static boolean isSilence(Status.Code code) {
        return code == Status.Code.DEADLINE_EXCEEDED
                || code == Status.Code.UNAVAILABLE
                || code == Status.Code.FAILED_PRECONDITION;
    }

    /** Whether the last call that ended brought no answer. */
    boolean isSilent() {
        return silent;
    }

    /** Takes no more calls and closes when those under way have ended; each has a deadline. */
    void retire() {
        closing = true;
        channel.shutdown();
    }

    void close() {
        closing = true;
        channel.shutdownNow();
    }

    boolean awaitClosed(Duration limit) throws InterruptedException {
        return channel.awaitTermination(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Notes whether a request reached a connection. */
    private static final class SentWatch extends ClientStreamTracer.Factory {
        private final AtomicBoolean sent;

        SentWatch(AtomicBoolean sent) {
            this.sent = sent;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundMessage(int number) {
                    sent.set(true);
                }
            };
        }
    }
}
