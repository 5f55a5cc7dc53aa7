package dev.agora.core.raft.peer;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.rpc.RpcDispatcher;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.rpc.RpcMethods;
import java.security.cert.X509Certificate;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.HandlerRegistry;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Adds node RPC to the gRPC server that Ratis runs, so that both share one TCP port and one TLS handshake. A caller is whom its certificate
 * names; calls without such a name are refused. Safe for all threads.
 */
public final class RpcPort implements GrpcServices.Customizer {
    private static final Executor RAFT_CALLS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("raft-call-", 0).factory());

    private static final Status NAMELESS =
            Status.UNAUTHENTICATED.withDescription("the caller's certificate names no node");
    private static final Status OTHER_CLUSTER = Status.FAILED_PRECONDITION.withDescription(
            "the node at this address has that id and the key, but is of another cluster");

    private final RpcDispatcher dispatcher;
    private final GrpcNodeRpc rpc;
    private final PeerGuard guard;
    private final PeerTls tls;

    /** Hands calls to {@code dispatcher}, and tells {@code rpc} of each node whose connection ends. */
    public RpcPort(RpcDispatcher dispatcher, GrpcNodeRpc rpc, RaftPeerId self, PeerTls tls) {
        this.tls = tls;
        this.dispatcher = dispatcher;
        this.guard = new PeerGuard(self);
        this.rpc = rpc;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        return builder.protocolNegotiator(tls.negotiator())
                .keepAliveTime(RpcMethods.PING_AFTER.toSeconds(), TimeUnit.SECONDS)
                .permitKeepAliveTime(RpcMethods.PING_AFTER.toSeconds() / 2, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .directExecutor()
                .callExecutor(RpcPort::executor)
                .fallbackHandlerRegistry(new Methods())
                .intercept(new LateChunkReplies())
                .intercept(guard)
                .addTransportFilter(new DisconnectWatch());
    }

    /** Ratis' calls may block. Ours stay on the event loop, which is what null says: the dispatcher gives them a thread where they need one. */
    private static <Q, A> @Nullable Executor executor(ServerCall<Q, A> call, Metadata headers) {
        return RpcMethods.SERVICE.equals(call.getMethodDescriptor().getServiceName()) ? null : RAFT_CALLS;
    }

    private static Optional<NodeId> peer(Attributes attributes) {
        SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return Optional.empty();
        }
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    ? ClusterAuthority.nodeOf(certificate)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException anonymous) {
            return Optional.empty();
        }
    }

    /** Finds our methods by name when a call comes, so that they may be registered late. */
    private final class Methods extends HandlerRegistry {
        @Override
        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String fullName, @Nullable String authority) {
            String prefix = RpcMethods.SERVICE + "/";
            if (!fullName.startsWith(prefix) || !dispatcher.serves(fullName.substring(prefix.length()))) {
                return null;
            }
            String method = fullName.substring(prefix.length());
            return ServerMethodDefinition.create(RpcMethods.descriptor(method), new Calls(method));
        }
    }

    /** Starts a call: one request, then the answer. */
    private final class Calls implements ServerCallHandler<byte[], byte[]> {
        private final String method;

        Calls(String method) {
            this.method = method;
        }

        @Override
        public ServerCall.Listener<byte[]> startCall(ServerCall<byte[], byte[]> call, Metadata headers) {
            Optional<NodeId> caller = peer(call.getAttributes());
            if (caller.isEmpty() || !rpc.isMeant(headers)) {
                call.close(caller.isEmpty() ? NAMELESS : OTHER_CLUSTER, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            call.request(2);
            return new OneCall(call, caller.get(), method);
        }
    }

    /** One call under way. gRPC calls it from one thread at a time; the answer comes from the handler's thread. */
    private final class OneCall extends ServerCall.Listener<byte[]> {
        private final ServerCall<byte[], byte[]> call;
        private final NodeId caller;
        private final String method;
        private byte @Nullable [] request;
        private @Nullable CompletableFuture<byte[]> answer;

        OneCall(ServerCall<byte[], byte[]> call, NodeId caller, String method) {
            this.call = call;
            this.caller = caller;
            this.method = method;
        }

        @Override
        public void onMessage(byte[] message) {
            request = message;
        }

        @Override
        public void onHalfClose() {
            byte[] bytes = request;
            if (bytes == null) {
                call.close(Status.INVALID_ARGUMENT.withDescription("no request"), new Metadata());
                return;
            }
            request = null;
            CompletableFuture<byte[]> running = dispatcher.dispatch(caller, method, bytes);
            answer = running;
            var _ = running.whenComplete(this::reply);
        }

        private synchronized void reply(byte @Nullable [] bytes, @Nullable Throwable failure) {
            if (call.isCancelled()) {
                return;
            }
            if (bytes != null) {
                call.sendHeaders(new Metadata());
                call.sendMessage(bytes);
                call.close(Status.OK, new Metadata());
            } else {
                call.close(status(failure), new Metadata());
            }
        }

        @Override
        public void onCancel() {
            CompletableFuture<byte[]> running = answer;
            if (running != null) {
                running.cancel(true);
            }
        }
    }

    private static Status status(@Nullable Throwable failure) {
        if (failure instanceof RpcException known && known.kind() == RpcException.Kind.NOT_SENT) {
            return Status.RESOURCE_EXHAUSTED.withDescription(known.getMessage());
        }
        return Status.ABORTED.withDescription(failure == null ? "no answer" : failure.getMessage());
    }

    /** Reports the end of a connection of a named node. */
    private final class DisconnectWatch extends ServerTransportFilter {
        @Override
        public void transportTerminated(@Nullable Attributes attributes) {
            if (attributes != null) {
                peer(attributes).ifPresent(rpc::disconnected);
            }
        }
    }
}
