package dev.agora.core.security;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.SoleThread;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes blocks and unblocks to the log. Without a quorum it keeps the latest one of each range, and tries again. */
final class BlockWriter {
    private static final Logger log = LoggerFactory.getLogger(BlockWriter.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final OperationWriter writer;
    private final Map<String, BlockChange> waiting = new ConcurrentHashMap<>();
    private final SoleThread worker = new SoleThread("block-writer");

    BlockWriter(OperationWriter writer, Lane lane) {
        this.writer = writer;
        var _ = lane.every(RETRY, this::retry);
    }

    /** Writes a change; returns whether the log holds it, or a later one. Blocks; what could not be written waits. */
    boolean write(BlockChange change) {
        boolean isStored = attempt(change);
        if (!isStored) {
            waiting.merge(change.range(), change, (one, other) -> other.isAfter(one) ? other : one);
            log.warn(
                    "the change of the block of {} is not stored yet: the log took nothing; tried again every {} s",
                    change.range(),
                    RETRY.toSeconds());
        }
        return isStored;
    }

    /** The changes that the log does not hold yet. */
    List<BlockChange> waiting() {
        return List.copyOf(waiting.values());
    }

    private boolean attempt(BlockChange change) {
        return switch (writer.write(new Command.ChangeBlock(change))) {
            case CommitOutcome.Committed<Applied>(Applied applied) -> {
                if (applied.result() instanceof OperationResult.Refused refused) {
                    log.info("{}", refused.text());
                }
                yield true;
            }
            case CommitOutcome.Rejected<Applied> _,
                    CommitOutcome.NotLeader<Applied> _,
                    CommitOutcome.Unknown<Applied> _ -> false;
        };
    }

    /** On the lane; the writing happens on a thread of its own, for it waits. */
    private void retry() {
        if (!waiting.isEmpty()) {
            worker.start(this::writeWaiting);
        }
    }

    private void writeWaiting() {
        for (BlockChange change : waiting()) {
            if (!attempt(change)) {
                return;
            }
            waiting.remove(change.range(), change);
            log.info("the change of the block of {} is stored now", change.range());
        }
    }
}
