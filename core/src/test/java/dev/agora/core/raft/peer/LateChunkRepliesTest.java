package dev.agora.core.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

/** When the replies of Ratis go out. */
class LateChunkRepliesTest {
    private final List<Object> sent = new ArrayList<>();

    @Test
    void answersEachChunkWithTheNextOneAndTheLastWithTheEnd() {
        var call = intercepted(RaftServerProtocolServiceGrpc.getInstallSnapshotMethod());

        call.sendMessage(reply(0));
        assertThat(sent).isEmpty();
        call.sendMessage(reply(1));
        assertThat(sent).containsExactly(reply(0));
        call.close(Status.OK, new Metadata());
        assertThat(sent).containsExactly(reply(0), reply(1), Status.OK);
    }

    @Test
    void answersEntriesAtOnce() {
        intercepted(RaftServerProtocolServiceGrpc.getAppendEntriesMethod())
                .sendMessage(AppendEntriesReplyProto.getDefaultInstance());

        assertThat(sent).hasSize(1);
    }

    private static InstallSnapshotReplyProto reply(int chunk) {
        return InstallSnapshotReplyProto.newBuilder().setRequestIndex(chunk).build();
    }

    /** The call as Ratis gets it. */
    private <Q, A> ServerCall<Q, A> intercepted(MethodDescriptor<Q, A> method) {
        List<ServerCall<Q, A>> started = new ArrayList<>();
        var _ = new LateChunkReplies().interceptCall(new Wire<>(method), new Metadata(), (call, _) -> {
            started.add(call);
            return new ServerCall.Listener<>() {};
        });
        return started.getFirst();
    }

    /** Notes what goes out. */
    private final class Wire<Q, A> extends ServerCall<Q, A> {
        private final MethodDescriptor<Q, A> method;

        Wire(MethodDescriptor<Q, A> method) {
            this.method = method;
        }

        @Override
        public void request(int messages) {
            // Nothing comes in.
        }

        @Override
        public void sendHeaders(Metadata headers) {
            sent.add(headers);
        }

        @Override
        public void sendMessage(A message) {
            sent.add(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            sent.add(status);
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Q, A> getMethodDescriptor() {
            return method;
        }
    }
}
