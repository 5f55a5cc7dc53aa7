package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.OperationId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.SampleCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operations on their way from a follower to the leader. */
class LeaderDestinationTest {
    private static final NodeId LEADER = new NodeId(1);

    private final Map<String, NodeRpc.Handler> methods = new HashMap<>();
    private final List<Integer> batches = new CopyOnWriteArrayList<>();
    /** Calls are under way until this is completed. */
    private final CompletableFuture<Void> network = new CompletableFuture<>();

    private final Lane lane = new Lane("forward-test");

    /** By its clock a batch takes a millisecond, and no other time passes. */
    private final OperationBatcher batcher = new OperationBatcher(
            new LeaderDestination(new Calls(), LEADER, Duration.ofSeconds(30)),
            lane,
            () -> 1_000_000L * batches.size());

    /** The leader answers each operation with its number. */
    @BeforeEach
    void serve() {
        LeaderDestination.serve(new Calls(), (_, operations) -> {
            batches.add(operations.size());
            return operations.stream()
                    .map(operation -> CompletableFuture.completedFuture(
                            answer(operation.id().low())))
                    .toList();
        });
    }

    @AfterEach
    void stop() {
        lane.close();
    }

    @Test
    void sendsInOneCallWhatCameDuringAnother() {
        assertThat(submitThree(() -> network.complete(null))).containsExactly(answer(1), answer(2), answer(3));
        assertThat(batches).containsExactly(1, 2);
    }

    @Test
    void saysUnknownOfAllWhoseAnswerWasLost() {
        assertThat(submitThree(() -> fail(RpcException.Kind.UNKNOWN)))
                .hasOnlyElementsOfType(CommitOutcome.Unknown.class);
    }

    @Test
    void saysNotLeaderOfAllThatWereNeverSent() {
        assertThat(submitThree(() -> fail(RpcException.Kind.NOT_SENT)))
                .containsOnly(new CommitOutcome.NotLeader<>(Optional.of(LEADER)));
    }

    @Test
    void sendsADelayedDeliveryWhenNoOtherComes() {
        Command delivery = Objects.requireNonNull(SampleCommands.all().get("deliver-inline"));
        List<Operation> three = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Operation(new OperationId(0, number), Instant.EPOCH, delivery))
                .toList();
        network.complete(null);
        batcher.submit(three.subList(0, 2))
                .getLast()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();

        CommitOutcome<Applied> alone =
                batcher.submit(three.getLast()).orTimeout(30, TimeUnit.SECONDS).join();

        assertThat(alone).isEqualTo(answer(3));
        assertThat(batches).containsExactly(2, 1);
    }

    private void fail(RpcException.Kind kind) {
        network.completeExceptionally(new RpcException(kind, "cut", null));
    }

    private static CommitOutcome<Applied> answer(long number) {
        return new CommitOutcome.Rejected<>("number " + number);
    }

    private List<CommitOutcome<Applied>> submitThree(Runnable then) {
        List<CompletableFuture<CommitOutcome<Applied>>> outcomes = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            outcomes.add(batcher.submit(new Operation(
                    new OperationId(0, number), Instant.EPOCH, new Command.PutSetting("colour", new byte[1]))));
            await().atMost(Duration.ofSeconds(30)).until(() -> network.getNumberOfDependents() > 0);
        }
        then.run();
        return outcomes.stream()
                .map(outcome -> outcome.orTimeout(30, TimeUnit.SECONDS).join())
                .toList();
    }

    private final class Calls implements NodeRpc {
        @Override
        public void serve(String method, Handler handler) {
            methods.put(method, handler);
        }

        @Override
        public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
            Handler handler = methods.get(method);
            return handler == null
                    ? CompletableFuture.failedFuture(
                            new RpcException(RpcException.Kind.NOT_SENT, "no such method", null))
                    : network.thenApply(_ -> handler.handle(node, request));
        }
    }
}
