package dev.agora.core.store.write;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.ResultCodec;
import dev.agora.core.wireformat.store.OperationRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Writes each batch of operations as one entry into the log of this node, which leads. Called on the batcher's lane, for one batch at a time. */
final class LogDestination implements OperationBatcher.Destination {
    private final ReplicatedLog log;
    private final Sources sources;
    private final EntryStream stream;

    /** @param sources their clock gives the time of commands; nothing is written unless it is confirmed */
    LogDestination(ReplicatedLog log, EntryStream stream, Sources sources) {
        this.log = log;
        this.stream = stream;
        this.sources = sources;
    }

    @Override
    public CompletionStage<List<CommitOutcome<Applied>>> send(List<OperationRecord> operations) {
        long commands =
                operations.stream().filter(operation -> !operation.hasDeliver()).count();
        Duration next = stream.goesOn(sources.ticker().nanos(), commands) ? EntryStream.GAP : Duration.ZERO;
        log.expectMoreWithin(next);
        // With a time that is only guessed, the next entry could forget what this one remembers.
        CompletionStage<CommitOutcome<byte[]>> entry = sources.clock()
                .confirmed()
                .map(time -> log.submit(CommandCodec.encode(time, operations)))
                .orElseGet(() -> CompletableFuture.completedFuture(new CommitOutcome.NotLeader<>(Optional.empty())));
        return entry.thenApply(outcome -> {
            stream.ended(sources.ticker().nanos());
            log.expectMoreWithin(next);
            return outcomes(outcome, operations.size());
        });
    }

    @Override
    public boolean involvesOtherNodes() {
        return log.status().voters().size() > 1;
    }

    @Override
    public void expectMore(boolean isExpected) {
        log.expectMore(isExpected);
    }

    private static List<CommitOutcome<Applied>> outcomes(CommitOutcome<byte[]> entry, int count) {
        return switch (entry) {
            case CommitOutcome.Committed<byte[]>(byte[] results) ->
                ResultCodec.decode(results).stream()
                        .<CommitOutcome<Applied>>map(CommitOutcome.Committed::new)
                        .toList();
            case CommitOutcome.Rejected<byte[]>(String reason) ->
                Collections.nCopies(count, new CommitOutcome.Rejected<>(reason));
            case CommitOutcome.NotLeader<byte[]>(Optional<NodeId> leader) ->
                Collections.nCopies(count, new CommitOutcome.NotLeader<>(leader));
            case CommitOutcome.Unknown<byte[]>(String reason) ->
                Collections.nCopies(count, new CommitOutcome.Unknown<>(reason));
        };
    }
}
