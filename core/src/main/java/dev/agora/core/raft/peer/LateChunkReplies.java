package dev.agora.core.raft.peer;

import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Answers a chunk of a snapshot only when the next one, or the end, has come. A leader of Ratis 3.3 notes a chunk after it has sent it. A reply that overtakes the
 * note breaks the transfer, and the leader notices that 24 s later (ADR 132). Called by gRPC's threads; safe for all.
 */
final class LateChunkReplies implements ServerInterceptor {
    private static final String INSTALL =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        boolean isInstall = call.getMethodDescriptor().getFullMethodName().equals(INSTALL);
        return next.startCall(isInstall ? new OneBehind<>(call) : call, headers);
    }

    /** Sends each reply when it is given the next one. */
    private static final class OneBehind<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private @Nullable A held;

        OneBehind(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public synchronized void sendMessage(A reply) {
            sendHeld();
            held = reply;
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            sendHeld();
            super.close(status, trailers);
        }

        private void sendHeld() {
            A reply = held;
            held = null;
            if (reply != null) {
                super.sendMessage(reply);
            }
        }
    }
}
