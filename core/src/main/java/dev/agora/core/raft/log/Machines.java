package dev.agora.core.raft.log;

import dev.agora.core.raft.directory.LogMark;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.statemachine.StateMachine;

/** The state machine of the group: Ratis closes one with its group, so each opening of the group gets its own. Safe for all threads. */
public final class Machines {
    private final LogApplier applier;
    private final LogMark mark;
    private final List<Runnable> onEntry = new CopyOnWriteArrayList<>();
    private volatile ApplierStateMachine current;

    /** Outlives the machine that met it, until the group has opened again; published to all threads. */
    private volatile Optional<LogTrouble> logFailure = Optional.empty();

    /** Each machine applies to {@code applier}. */
    public Machines(LogApplier applier, LogMark mark) {
        this.applier = applier;
        this.mark = mark;
        this.current = machine();
    }

    private ApplierStateMachine machine() {
        return new ApplierStateMachine(applier, mark, this::logFailed, () -> onEntry.forEach(Runnable::run));
    }

    /** {@link RatisLog#onEntry}. */
    void onEntry(Runnable listener) {
        onEntry.add(listener);
    }

    /** The machine of the present opening. */
    public ApplierStateMachine current() {
        return current;
    }

    /** Why the log cannot be written or read, with the remedy; empty while it can. */
    Optional<LogTrouble> logFailure() {
        return logFailure;
    }

    private void logFailed(LogTrouble failed) {
        logFailure = Optional.of(failed);
    }

    /** The group has opened again. */
    void opened() {
        logFailure = Optional.empty();
    }

    /** The log format in force. */
    int logFormat() {
        return applier.logFormat();
    }

    /** A machine for the next opening. */
    public StateMachine open() {
        ApplierStateMachine next = machine();
        current = next;
        applier.mayWaitForSpace(true);
        return next;
    }
}
