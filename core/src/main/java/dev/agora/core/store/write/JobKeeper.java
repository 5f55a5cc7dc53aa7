package dev.agora.core.store.write;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.OperationId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.StoreClosedException;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes, on the leader, the jobs that nobody drives: those without a waiting client, and those whose node has died.
 * Safe for all threads.
 */
public final class JobKeeper implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JobKeeper.class);
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final ReplicatedLog replicated;
    private final Store store;
    private final OperationWriter writer;
    private final Lane lane = new Lane("jobs");
    private final AtomicBoolean isAtWork = new AtomicBoolean();
    /** What was applied when there was no job: until more is, there is none. */
    private volatile long noneAt = -1;
    /** How far jobs were at the last look; confined to whoever is at work. */
    private Map<OperationId, Integer> seen = Map.of();

    /** Begins to look. */
    public JobKeeper(ReplicatedLog replicated, Store store, OperationWriter writer) {
        this.replicated = replicated;
        this.store = store;
        this.writer = writer;
        var _ = lane.every(PERIOD, this::look);
    }

    private void look() {
        if (store.appliedIndex() != noneAt
                && replicated.status().role() == LogStatus.Role.LEADER
                && isAtWork.compareAndSet(false, true)) {
            Thread.ofVirtual().name("jobs").start(() -> {
                try {
                    work();
                } catch (StoreClosedException stopping) {
                    log.debug("jobs are left to the other nodes: {}", stopping.getMessage());
                } finally {
                    isAtWork.set(false);
                }
            });
        }
    }

    /** Does those that have not moved since the last look. */
    private void work() {
        long applied = store.appliedIndex();
        List<MailReads.OpenJob> jobs = store.read(MailReads::jobs);
        noneAt = jobs.isEmpty() ? applied : -1;
        Map<OperationId, Integer> now = new HashMap<>();
        for (MailReads.OpenJob job : jobs) {
            boolean isIdle = seen.getOrDefault(job.id(), job.mark() + 1) == job.mark();
            if (!isIdle || !isFinished(job)) {
                now.put(job.id(), job.mark());
            }
        }
        seen = now;
    }

    /** Does steps until the job is at its end; false when the cluster takes none now. */
    private boolean isFinished(MailReads.OpenJob job) {
        while (!Thread.currentThread().isInterrupted()) {
            CommitOutcome<Applied> step = writer.write(new Command.Continue(job.account(), job.id()));
            if (!(step instanceof CommitOutcome.Committed<Applied>(Applied applied))) {
                return false;
            }
            if (!(applied.result() instanceof OperationResult.Running)) {
                return true;
            }
        }
        return false;
    }

    /** Ends the lane; a step under way ends by itself. Idempotent. */
    @Override
    public void close() {
        lane.close();
    }
}
