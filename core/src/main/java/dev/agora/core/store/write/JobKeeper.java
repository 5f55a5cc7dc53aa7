package dev.agora.core.store.write;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.OperationId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.SoleThread;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.StoreClosedException;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
    private final SoleThread worker = new SoleThread("jobs");
    /** Set by the lane for whoever is at work. */
    private final AtomicBoolean isLookDue = new AtomicBoolean();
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
        isLookDue.set(true);
        if (store.appliedIndex() != noneAt && replicated.status().role() == LogStatus.Role.LEADER) {
            worker.start(() -> {
                try {
                    work();
                } catch (StoreClosedException stopping) {
                    log.debug("jobs are left to the other nodes: {}", stopping.getMessage());
                }
            });
        }
    }

    /** Does a step of each job in turn, so that a short one does not wait until a large account is removed. */
    private void work() {
        Map<OperationId, AccountId> adopted = new LinkedHashMap<>();
        do {
            if (isLookDue.getAndSet(false)) {
                adoptIdle(adopted);
            }
            adopted.entrySet().removeIf(job -> !goesOn(new Command.Continue(job.getValue(), job.getKey())));
        } while (!adopted.isEmpty());
    }

    /** Adds the jobs that have not moved since the last look. */
    private void adoptIdle(Map<OperationId, AccountId> adopted) {
        long applied = store.appliedIndex();
        List<MailReads.OpenJob> jobs = store.read(MailReads::jobs);
        noneAt = jobs.isEmpty() ? applied : -1;
        Map<OperationId, Integer> now = new HashMap<>();
        for (MailReads.OpenJob job : jobs) {
            if (seen.getOrDefault(job.id(), job.mark() + 1) == job.mark()) {
                adopted.put(job.id(), job.account());
            }
            now.put(job.id(), job.mark());
        }
        seen = now;
    }

    /** Does one step; false when the job is at its end, or the cluster takes no step now. */
    private boolean goesOn(Command.Continue step) {
        return writer.write(step) instanceof CommitOutcome.Committed<Applied>(Applied applied)
                && applied.result() instanceof OperationResult.Running;
    }

    /** Ends the lane; a step under way ends by itself. Idempotent. */
    @Override
    public void close() {
        lane.close();
    }
}
