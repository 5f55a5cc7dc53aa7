package dev.agora.core.bus.switching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.push.TestMembers;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.CoordinatorCodec;
import dev.agora.core.store.row.StoredCoordinator;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Whose coordinator a node takes. Each node here answers with its own id as the revision. */
class ValueCallsTest implements NodeRpc {
    private static final ClusterId OWN = new ClusterId(1, 1);
    private static final ClusterId OTHER = new ClusterId(2, 2);

    private final CoordinatorFields fields =
            new CoordinatorFields(new SecretSealer(TestCluster.RING, RandomSource.seeded(1)::bytes));
    private final TestMembers members = new TestMembers(1, 2, 3);
    private final ValueCalls calls = new ValueCalls(members, this, fields, Optional::empty);

    @Test
    void takesNoValueOfAnotherCluster() {
        members.belongTo(OWN, OWN, OTHER);

        calls.ask().join();

        assertThat(calls.latest()).map(StoredCoordinator::revision).contains(2L);
    }

    @Test
    void forgetsTheValueOfItsFormerCluster() {
        members.belongTo(OTHER, OWN, OTHER);
        calls.ask().join();

        members.belongTo(OWN, OWN, OTHER);
        calls.ask().join();

        assertThat(calls.latest()).map(StoredCoordinator::revision).contains(2L);
    }

    @Override
    public void serve(String method, Handler handler) {}

    @Override
    public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
        return CompletableFuture.completedFuture(CoordinatorCodec.encode(new StoredCoordinator(
                node.value(),
                1,
                fields.seal("First", Map.of()),
                new StoredCoordinator.Phase.Stable(),
                Optional.empty())));
    }
}
