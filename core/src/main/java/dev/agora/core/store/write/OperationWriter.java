package dev.agora.core.store.write;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.OperationId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes commands from any node: into the log where this node leads, else through the leader. Retries under the same operation id until the
 * deadline. Blocks; safe for all threads.
 */
public final class OperationWriter implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(20);

    /** After how long a silent leader's place is looked at again. */
    private static final Duration LOOK = Duration.ofMillis(100);

    /** How many times as long as a commit may take its fate is asked for when it is unknown: a frozen leader has a successor by then. */
    private static final int FATE_TIMES = 5;

    private final ReplicatedLog log;
    private final NodeRpc rpc;
    private final NodeId self;
    private final Store store;
    private final Times times;
    private final Sources sources;
    private final Lane lane = new Lane("store-writer");
    private final OperationBatcher toLog;
    /** One for each node that has led, so that a frozen leader holds up nothing that goes to its successor. */
    private final Map<NodeId, OperationBatcher> toLeaders = new ConcurrentHashMap<>();

    /** Whether an operation that was given up may still commit. */
    private final AtomicBoolean hasGivenUp = new AtomicBoolean();

    /** Published to the writing threads. */
    private volatile Consumer<CommittedChange> committed = change -> {};

    /** Published to the writing threads. */
    private volatile Runnable unknown = () -> {};

    /** Published to the threads of node RPC. */
    private volatile Consumer<NodeId> forwarded = caller -> {};

    /** Published to the writing threads. */
    private volatile Function<Command, Optional<String>> guard = command -> Optional.empty();

    /** Starts the writer and serves other nodes; to be made before the node RPC's server starts. */
    public OperationWriter(ReplicatedLog log, NodeRpc rpc, NodeId self, Store store, Times times, Sources sources) {
        this.log = log;
        this.rpc = rpc;
        this.self = self;
        this.store = store;
        this.times = times;
        this.sources = sources;
        EntryStream stream = new EntryStream(sources.ticker().nanos());
        this.toLog = new OperationBatcher(new LogDestination(log, stream, sources), lane, sources.ticker());
        LeaderDestination.serve(rpc, (caller, operations) -> {
            forwarded.accept(caller);
            stream.forwarded(sources.ticker().nanos());
            return toLog.submit(operations);
        });
    }

    /** Calls {@code listener} after each commit of an operation that was given to this node; on the writing thread, must not block. */
    public void onCommitted(Consumer<CommittedChange> listener) {
        committed = listener;
    }

    /** Calls {@code listener} each time that this node gives up an operation that may commit all the same; on the writing thread, must not block. */
    public void onUnknown(Runnable listener) {
        unknown = listener;
    }

    /** Calls {@code listener} with each node that forwards operations to this one, before they are logged; must not block. */
    public void onForwarded(Consumer<NodeId> listener) {
        forwarded = listener;
    }

    /** Refuses from now on each command for which {@code rule} gives a reason. */
    void guard(Function<Command, Optional<String>> rule) {
        guard = rule;
    }

    /** Writes a command. Committed when this replica shows it, or the wait for that reached the deadline. */
    public CommitOutcome<Applied> write(Command command) {
        return write(operation(command));
    }

    /** The same under an id of the caller's: when it was applied before, nothing is done and the first result comes back. */
    public CommitOutcome<Applied> write(OperationId once, Command command) {
        return write(operation(once, command));
    }

    /** The same up to {@code tries} times, each until its deadline; under one operation id, so that it is done once. */
    public CommitOutcome<Applied> write(Command command, int tries) {
        Operation operation = operation(command);
        CommitOutcome<Applied> outcome = write(operation);
        for (int tried = 1; tried < tries && !isFinal(outcome); tried++) {
            outcome = write(operation);
        }
        return outcome;
    }

    private static boolean isFinal(CommitOutcome<Applied> outcome) {
        return outcome instanceof CommitOutcome.Committed<Applied>
                || outcome instanceof CommitOutcome.Rejected<Applied>;
    }

    /** Writes an operation; one whose id was applied before gets the first result. */
    CommitOutcome<Applied> write(Operation operation) {
        CommitOutcome<Applied> outcome = commit(operation, deadline());
        if (outcome instanceof CommitOutcome.Committed<Applied>(Applied applied)) {
            store.awaitApplied(applied.entryIndex(), times.whole());
        }
        return outcome;
    }

    /** Writes a command for somebody who will not read it here. Committed when the cluster has it; this replica may show it later. */
    public CommitOutcome<Applied> commit(Command command) {
        return commit(operation(command), deadline());
    }

    /**
     * Writes a change of messages with all its steps. Committed when all are done; when a step has an unknown end, or finds no leader, the job goes on by
     * itself ({@link JobKeeper}) and the outcome is unknown.
     */
    public CommitOutcome<Applied> writeToEnd(Command.ChangeMessages command) {
        Operation first = operation(command);
        CommitOutcome<Applied> begun = write(first);
        CommitOutcome<Applied> end =
                has(begun, OperationResult.Running.class) ? finish(command.account(), first) : begun;
        // Another node did the last step of a job that took longer than results are remembered.
        return has(end, OperationResult.Done.class)
                ? new CommitOutcome.Unknown<>("the change has ended, and its result is forgotten")
                : end;
    }

    /** Deletes a mailbox, and returns when its messages are gone too; the outcome is that of the deletion, or unknown as for a change of messages. */
    public CommitOutcome<Applied> writeToEnd(AccountId account, Command deletion) {
        Operation first = operation(deletion);
        CommitOutcome<Applied> outcome = write(first);
        if (!has(outcome, OperationResult.MailboxChanged.class)) {
            return outcome;
        }
        CommitOutcome<Applied> rest = finish(account, first);
        return rest instanceof CommitOutcome.Committed<Applied> ? outcome : rest;
    }

    /** Does the steps of a job that has begun. It never says that nothing was tried. */
    private CommitOutcome<Applied> finish(AccountId account, Operation first) {
        CommitOutcome<Applied> outcome;
        do {
            outcome = write(new Command.Continue(account, first.id()));
        } while (has(outcome, OperationResult.Running.class));
        return outcome instanceof CommitOutcome.NotLeader<Applied>
                ? new CommitOutcome.Unknown<>("no node leads at the moment; the change goes on by itself")
                : outcome;
    }

    private static boolean has(CommitOutcome<Applied> outcome, Class<? extends OperationResult> result) {
        return outcome instanceof CommitOutcome.Committed<Applied>(Applied applied)
                && result.isInstance(applied.result());
    }

    /** Whether {@link #freshness()} is {@link Freshness#NEWEST}. Else what is read may be old, and what is not found may exist. */
    public boolean catchUp() {
        return freshness() == Freshness.NEWEST;
    }

    /**
     * As {@link #catchUp}, and this replica also shows what became of each operation that this node has given up. Such an operation may still wait for a slow disk
     * or link while reads are confirmed, so an entry that changes nothing is written behind it. For one thread at a time.
     */
    public boolean settle() {
        if (!catchUp()) {
            return false;
        }
        if (!hasGivenUp.getAndSet(false)) {
            return true;
        }
        if (writeNoOp()) {
            return true;
        }
        hasGivenUp.set(true);
        return false;
    }

    /** Writes an entry that changes nothing, and returns whether this replica has applied it. */
    public boolean writeNoOp() {
        Operation nothing = operation(new Command.FormatVersion(LogFormats.FIRST));
        return submit(nothing, deadline()) instanceof CommitOutcome.Committed<Applied>(Applied applied)
                && store.awaitApplied(applied.entryIndex(), times.whole());
    }

    /**
     * Waits until this replica shows what the cluster had acknowledged when the call began (Raft read index), on the leader too. An election is waited for as long
     * as a commit may take. A replica that is known to be behind gets as long as a write waits for it.
     */
    public Freshness freshness() {
        return freshness(times.commit, times.whole());
    }

    /** The same within a time of the caller's. */
    public Freshness freshness(Duration most) {
        return freshness(most, most);
    }

    private Freshness freshness(Duration untilConfirmed, Duration untilApplied) {
        long begun = sources.ticker().nanos();
        long deadline = begun + untilConfirmed.toNanos();
        while (remaining(deadline) > 0 && !Thread.currentThread().isInterrupted()) {
            if (await(log.readIndex(), deadline) instanceof CommitOutcome.Committed<Long>(Long needed)) {
                Duration rest = Duration.ofNanos(Math.max(0, remaining(begun + untilApplied.toNanos())));
                return store.awaitApplied(needed, rest) ? Freshness.NEWEST : Freshness.BEHIND;
            }
            if (isCutOff()) {
                break;
            }
            LockSupport.parkNanos(Math.clamp(remaining(deadline), 0, PAUSE.toNanos()));
        }
        return Freshness.UNCONFIRMED;
    }

    /** Why this node cannot reach the cluster; empty when it can, as far as it knows ({@link ReplicatedLog#isolation()}). */
    public Optional<String> isolation() {
        return log.isolation();
    }

    private boolean isCutOff() {
        return log.status().leader().isEmpty() && log.isolation().isPresent();
    }

    /** Ends the lane; idempotent. */
    @Override
    public void close() {
        lane.close();
    }

    private CommitOutcome<Applied> commit(Operation operation, long deadline) {
        CommitOutcome<Applied> outcome = submit(operation, deadline);
        if (!isFinal(outcome)) {
            log.writeFailed();
        }
        switch (outcome) {
            case CommitOutcome.Committed<Applied>(Applied applied) ->
                committed.accept(CommittedChange.of(operation.command(), applied));
            case CommitOutcome.Unknown<Applied> _ -> {
                hasGivenUp.set(true);
                unknown.run();
            }
            case CommitOutcome.Rejected<Applied> _, CommitOutcome.NotLeader<Applied> _ -> {}
        }
        return outcome;
    }

    private CommitOutcome<Applied> submit(Operation operation, long deadline) {
        Optional<String> refusal = guard.apply(operation.command());
        while (refusal.isPresent()
                && remaining(deadline) > 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(PAUSE.toNanos()); // A new cluster switches its log in a moment.
            refusal = guard.apply(operation.command());
        }
        if (refusal.isPresent()) {
            return new CommitOutcome.Rejected<>(refusal.get());
        }
        boolean maybeDone = false;
        long end = deadline;
        CommitOutcome<Applied> last = new CommitOutcome.NotLeader<>(Optional.empty());
        while (remaining(end) > 0 && !Thread.currentThread().isInterrupted()) {
            Optional<NodeId> leader = log.status().leader();
            last = attempt(operation, Math.min(end, deadline()));
            if (last instanceof CommitOutcome.Unknown<Applied>
                    && log.status().leader().equals(leader)) {
                last = fate(operation.id()); // The leader is slow, not gone, and may have done it meanwhile.
            }
            if (isFinal(last)) {
                return last;
            }
            if (last instanceof CommitOutcome.Unknown<Applied> && !maybeDone) {
                maybeDone = true;
                end += times.whole().toNanos() * FATE_TIMES;
            }
            if (maybeDone ? remaining(deadline) <= 0 && log.isolation().isPresent() : isCutOff()) {
                break;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return maybeDone ? fate(operation.id()) : last;
    }

    private CommitOutcome<Applied> attempt(Operation operation, long deadline) {
        LogStatus status = log.status();
        Optional<NodeId> leader = status.leader();
        if (status.role() == LogStatus.Role.LEADER
                || leader.filter(self::equals).isPresent()) {
            return await(toLog.submit(operation), deadline);
        }
        return leader.map(node -> forward(node, operation, deadline))
                .orElseGet(() -> new CommitOutcome.NotLeader<>(Optional.empty()));
    }

    /** A leader that is frozen, or whose machine is gone, is waited for until the others have chosen its successor. */
    private CommitOutcome<Applied> forward(NodeId leader, Operation operation, long deadline) {
        CompletableFuture<CommitOutcome<Applied>> reply = toLeaders
                .computeIfAbsent(
                        leader,
                        _ -> new OperationBatcher(
                                new LeaderDestination(rpc, leader, times.whole()), lane, sources.ticker()))
                .submit(operation);
        do {
            var _ = await(reply, sources.ticker().nanos() + Math.min(remaining(deadline), LOOK.toNanos()));
        } while (!reply.isDone()
                && remaining(deadline) > 0
                && !Thread.currentThread().isInterrupted()
                && log.status().leader().equals(Optional.of(leader)));
        return reply.isDone()
                ? reply.resultNow()
                : new CommitOutcome.Unknown<>("node " + leader + " was asked and did not answer in time");
    }

    private CommitOutcome<Applied> fate(OperationId id) {
        try {
            return store.read(reads -> reads.operation(id))
                    .<CommitOutcome<Applied>>map(CommitOutcome.Committed::new)
                    .orElseGet(() -> new CommitOutcome.Unknown<>("operation " + id + " was not confirmed in time"));
        } catch (RuntimeException unreadable) {
            return new CommitOutcome.Unknown<>(
                    "operation " + id + " was not confirmed, and cannot be looked up: " + unreadable.getMessage());
        }
    }

    private <T> CommitOutcome<T> await(CompletionStage<CommitOutcome<T>> stage, long deadline) {
        CompletableFuture<CommitOutcome<T>> outcome = stage.toCompletableFuture();
        if (!Deadline.endsWithin(Duration.ofNanos(remaining(deadline)), outcome)) {
            return new CommitOutcome.Unknown<>(
                    Thread.currentThread().isInterrupted()
                            ? "interrupted while the log was asked"
                            : "the log did not answer in time");
        }
        return outcome.isCompletedExceptionally()
                ? new CommitOutcome.Unknown<>("the log failed: " + outcome.exceptionNow())
                : outcome.resultNow();
    }

    private Operation operation(Command command) {
        return operation(sources.random().operationId(), command);
    }

    private Operation operation(OperationId id, Command command) {
        return new Operation(id, Instant.ofEpochMilli(sources.clock().instant().toEpochMilli()), command);
    }

    private long deadline() {
        return sources.ticker().nanos() + times.whole().toNanos();
    }

    private long remaining(long deadline) {
        return deadline - sources.ticker().nanos();
    }

    /** The timeouts of a commit and of a node RPC. */
    public record Times(Duration commit, Duration rpc) {
        private Duration whole() {
            return commit.plus(rpc);
        }
    }
}
