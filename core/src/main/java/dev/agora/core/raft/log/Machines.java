package dev.agora.core.raft.log;

import dev.agora.core.raft.directory.LogMark;
import org.apache.ratis.statemachine.StateMachine;

/** The state machine of the group: Ratis closes one with its group, so each opening of the group gets its own. Safe for all threads. */
public final class Machines {
    private final LogApplier applier;
    private final LogMark mark;
    private volatile ApplierStateMachine current;

    /** Each machine applies to {@code applier}. */
    public Machines(LogApplier applier, LogMark mark) {
        this.applier = applier;
        this.mark = mark;
        this.current = new ApplierStateMachine(applier, mark);
    }

    /** The machine of the present opening. */
    public ApplierStateMachine current() {
        return current;
    }

    /** The log format in force. */
    int logFormat() {
        return applier.logFormat();
    }

    /** A machine for the next opening. */
    public StateMachine open() {
        ApplierStateMachine next = new ApplierStateMachine(applier, mark);
        current = next;
        applier.mayWaitForSpace(true);
        return next;
    }
}
