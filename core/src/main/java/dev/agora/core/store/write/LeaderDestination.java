package dev.agora.core.store.write;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Operation;
import dev.agora.core.wireformat.store.OperationRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Forwards each batch of operations to the node that leads, in one call. Safe for all threads. */
record LeaderDestination(NodeRpc rpc, NodeId leader, Duration timeout) implements OperationBatcher.Destination {
    /** Method under which the leader takes a batch. */
    private static final String BATCH = "store-submit-batch";
    /** Answers the calls of other nodes; {@code commit} is given the caller, does not block, and gives an outcome for each operation. */
    static void serve(
            NodeRpc rpc, BiFunction<NodeId, List<Operation>, List<CompletableFuture<CommitOutcome<Applied>>>> commit) {
        rpc.serveAsync(
                BATCH,
                (caller, request) ->
                        all(commit.apply(caller, SubmitCodec.requests(request))).thenApply(SubmitCodec::replies));
    }

    @Override
    public CompletionStage<List<CommitOutcome<Applied>>> send(List<OperationRecord> operations) {
        return rpc.call(leader, BATCH, SubmitCodec.requests(operations), timeout)
                .thenApply(SubmitCodec::replies)
                .exceptionally(failure -> Collections.nCopies(operations.size(), failed(failure)));
    }

    @Override
    public boolean involvesOtherNodes() {
        return true;
    }

    private static <T> CompletionStage<List<T>> all(List<CompletableFuture<T>> calls) {
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> calls.stream().map(CompletableFuture::resultNow).toList());
    }

    private CommitOutcome<Applied> failed(Throwable failure) {
        return failure.getCause() instanceof RpcException known && known.kind() == RpcException.Kind.NOT_SENT
                ? new CommitOutcome.NotLeader<>(Optional.of(leader))
                : new CommitOutcome.Unknown<>(
                        "node " + leader + " was asked and did not answer: " + failure.getCause());
    }
}
