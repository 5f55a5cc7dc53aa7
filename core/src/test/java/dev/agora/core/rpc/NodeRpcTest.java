package dev.agora.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Int32Value;
import dev.agora.core.model.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Calls whose requests and answers are Protocol Buffers. */
class NodeRpcTest {
    private static final NodeId NODE = new NodeId(7);
    private static final byte[] GARBAGE = {-1};

    private final NodeRpc rpc = new InProcessNodes().of(NODE);

    @Test
    void carriesRecordsBothWays() {
        rpc.serveRecords("add", Int32Value.parser(), (caller, n) -> Int32Value.of(caller.value() + n.getValue()));

        assertThat(call("add", Int32Value.of(3).toByteArray())).isEqualTo(Int32Value.of(10));
    }

    @Test
    void failsACallWhoseRequestIsUnreadable() {
        rpc.serveRecords("echo", Int32Value.parser(), (_, request) -> request);

        assertThatThrownBy(() -> call("echo", GARBAGE)).hasMessageContaining("unreadable echo of node 7");
    }

    @Test
    void failsACallWhoseAnswerIsUnreadable() {
        rpc.serve("babble", (_, _) -> GARBAGE);

        assertThatThrownBy(() -> call("babble", new byte[0]))
                .hasMessageContaining("unreadable answer of node 7 to babble");
    }

    private Int32Value call(String method, byte[] request) {
        return rpc.callForRecord(NODE, method, request, Int32Value.parser(), Duration.ofSeconds(30))
                .toCompletableFuture()
                .join();
    }
}
