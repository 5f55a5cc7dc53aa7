package dev.agora.core.raft.reads;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.raft.readiness.LeaderChurn;
import dev.agora.core.raft.readiness.ReadinessBoard;
import dev.agora.core.raft.replication.NextEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The log, with reads that a majority has confirmed. Safe for all threads. */
public final class ProvenLog implements ReplicatedLog {
    private final RatisLog ratis;
    private final Supplier<LogStatus> status;
    private final ReadIndex reads;
    private final ReadinessBoard readiness;
    private final LeaderChurn churn;
    private final NextEntry next;

    /** A node without a replica has its {@code status} from another one. */
    public ProvenLog(
            RatisLog ratis,
            Supplier<LogStatus> status,
            ReadIndex reads,
            ReadinessBoard readiness,
            LeaderChurn churn,
            NextEntry next) {
        this.ratis = ratis;
        this.status = status;
        this.reads = reads;
        this.readiness = readiness;
        this.churn = churn;
        this.next = next;
    }

    @Override
    public CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry) {
        return ratis.submit(entry);
    }

    @Override
    public void expectMore(boolean isExpected) {
        next.waits(isExpected);
    }

    @Override
    public void expectMoreWithin(Duration time) {
        next.isLikelyWithin(time);
    }

    @Override
    public CompletionStage<CommitOutcome<Long>> readIndex() {
        return reads.ask()
                .thenApply(index -> index.isPresent()
                        ? new CommitOutcome.Committed<>(index.getAsLong())
                        : new CommitOutcome.NotLeader<>(Optional.empty()));
    }

    @Override
    public LogStatus status() {
        return status.get();
    }

    @Override
    public Optional<String> isolation() {
        return readiness.now().isolationForClients();
    }

    @Override
    public void writeFailed() {
        churn.setBack();
    }
}
