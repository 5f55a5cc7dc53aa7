package dev.agora.core.store.write;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.LaneTimer;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Operation;
import dev.agora.core.wireformat.store.OperationRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Sends operations in batches: those that come while a batch is under way, or within the {@link CommitDelay} after it, share the next one. With two batches under
 * way each would have fewer operations, and batches cost more than operations. State confined to its lane.
 */
final class OperationBatcher {
    /** Operations that may wait; more are not tried. */
    static final int MAX_WAITING = 10_000;
    /** Bytes of operations that may wait. */
    static final long MAX_WAITING_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16L << 20, 64L << 20);
    /** Bytes that a batch of several operations may have. A narrow link must carry it before a forwarded call times out. */
    static final int MAX_BATCH_BYTES = 1024 * 1024;

    /** Room for the version byte and field headers. */
    static final int OVERHEAD_BYTES = 64;

    private final Destination destination;
    private final Lane lane;
    private final Ticker ticker;
    private final HeavyAccounts heavy;
    private final CommitDelay delay = new CommitDelay();
    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
    /** What waits or is under way. An operation that is tried again joins itself here: a second copy would make a slow disk or link slower still. */
    private final Map<OperationId, Waiting> unanswered = new HashMap<>();

    private long queuedBytes;
    private boolean isUnderWay;

    /** Ends the present delay; null while no batch is delayed. */
    private @Nullable LaneTimer delayed;

    /** Takes batches: this node's log, or the leader. Called on the lane. */
    interface Destination {
        /** Sends operations that fit into one log entry. Their outcomes come in the same order, within a bounded time. */
        CompletionStage<List<CommitOutcome<Applied>>> send(List<OperationRecord> operations);

        /** Whether a batch waits for other nodes. Only then is it dear enough to be delayed: a lone node does better to read the next messages while it applies these. */
        boolean involvesOtherNodes();

        /** Says whether another batch waits behind the one under way. */
        default void expectMore(boolean isExpected) {}
    }

    OperationBatcher(Destination destination, Lane lane, Ticker ticker) {
        this.destination = destination;
        this.lane = lane;
        this.ticker = ticker;
        this.heavy = new HeavyAccounts(ticker);
    }

    /** Submits an operation; safe for all threads. */
    CompletableFuture<CommitOutcome<Applied>> submit(Operation operation) {
        return submit(List.of(operation)).getFirst();
    }

    /** Submits operations, which share a batch where they fit; safe for all threads. */
    List<CompletableFuture<CommitOutcome<Applied>>> submit(List<Operation> operations) {
        List<Waiting> arrived = new ArrayList<>();
        List<CompletableFuture<CommitOutcome<Applied>>> outcomes = new ArrayList<>();
        for (Operation operation : operations) {
            OperationRecord record = CommandCodec.record(operation);
            outcomes.add(new CompletableFuture<>());
            arrived.add(new Waiting(
                    operation.id(),
                    record,
                    record.getSerializedSize() + OVERHEAD_BYTES,
                    operation.command() instanceof Command.OfAccount own ? own.account() : null,
                    Effort.ofFirst(operation.command()),
                    Effort.of(operation.command()),
                    outcomes.getLast()));
        }
        lane.runHereOrExecute(() -> {
            arrived.forEach(this::enqueue);
            if (isUnderWay) {
                destination.expectMore(!queue.isEmpty());
            } else {
                plan();
            }
        });
        return outcomes;
    }

    private void enqueue(Waiting waiting) {
        Waiting first = unanswered.get(waiting.id);
        if (first != null) {
            var _ = first.outcome.thenAccept(waiting.outcome::complete);
        } else if (waiting.bytes > ReplicatedLog.MAX_ENTRY_BYTES) {
            waiting.outcome.complete(new CommitOutcome.Rejected<>("an operation of " + waiting.bytes
                    + " bytes does not fit into a log entry of " + ReplicatedLog.MAX_ENTRY_BYTES));
        } else if (queue.size() >= MAX_WAITING || queuedBytes + waiting.bytes > MAX_WAITING_BYTES) {
            waiting.outcome.complete(new CommitOutcome.NotLeader<>(Optional.empty()));
        } else {
            queue.add(waiting);
            unanswered.put(waiting.id, waiting);
            queuedBytes += waiting.bytes;
        }
    }

    /**
     * Plans the next batch. Deliveries may be delayed, since no user waits for them; commands only among many others. The lane's own thread sends: the caller's may
     * be interrupted, which the log must not be.
     */
    private void plan() {
        if (queue.isEmpty()) {
            return;
        }
        long leftNanos = delay.leftNanos(queue.size(), ticker.nanos());
        if (leftNanos == 0
                || !destination.involvesOtherNodes()
                || !queue.stream().allMatch(this::mayWait)) {
            lane.execute(this::pump);
        } else if (delayed == null) {
            delayed = lane.after(Duration.ofNanos(leftNanos), this::pump);
        }
    }

    private boolean mayWait(Waiting waiting) {
        return waiting.isDelivery() || (waiting.isCommand() && delay.isCrowded());
    }

    private void pump() {
        lane.requireOwner();
        if (isUnderWay || queue.isEmpty()) {
            return;
        }
        if (delayed != null) {
            delayed.cancel();
            delayed = null;
        }
        long begunNanos = ticker.nanos();
        List<Waiting> batch = nextBatch();
        isUnderWay = true;
        var _ = CompletableFuture.completedFuture(
                        batch.stream().map(Waiting::operation).toList())
                .thenCompose(destination::send)
                .whenComplete((outcomes, failure) -> {
                    lane.runHereOrExecute(() -> landed(batch, outcomes == null ? List.of() : outcomes, begunNanos));
                    for (int index = 0; index < batch.size(); index++) {
                        batch.get(index)
                                .outcome
                                .complete(
                                        outcomes == null
                                                ? new CommitOutcome.Unknown<>("the write failed on its way: " + failure)
                                                : outcomes.get(index));
                    }
                });
        destination.expectMore(!queue.isEmpty());
    }

    private void landed(List<Waiting> batch, List<CommitOutcome<Applied>> outcomes, long begunNanos) {
        for (int index = 0; index < outcomes.size(); index++) {
            Waiting done = batch.get(index);
            if (done.account != null
                    && outcomes.get(index) instanceof CommitOutcome.Committed<Applied>(Applied applied)) {
                heavy.applied(done.account, done.effort, done.bytes, applied.work());
            }
        }
        isUnderWay = false;
        batch.forEach(waiting -> unanswered.remove(waiting.id));
        long deliveries = batch.stream().filter(Waiting::isDelivery).count();
        long commands = batch.stream().filter(Waiting::isCommand).count();
        delay.ended((int) deliveries, (int) commands, queue.size(), begunNanos, ticker.nanos());
        plan();
    }

    /** Light operations pass those for whose {@link Effort} the batch has no room, so that mail does not wait for all bulk changes. An account that has had its turn goes behind the others. */
    private List<Waiting> nextBatch() {
        List<Waiting> batch = new ArrayList<>();
        List<Waiting> passed = new ArrayList<>();
        List<Waiting> behindOwn = new ArrayList<>();
        Set<@Nullable AccountId> served = new HashSet<>();
        long bytes = 0;
        int effort = 0;
        for (Waiting next = queue.peek(); next != null; next = queue.peek()) {
            boolean fits = batch.isEmpty() || bytes + next.bytes <= MAX_BATCH_BYTES;
            if (!fits || batch.size() == Position.OPERATIONS_PER_ENTRY || (next.isBarrier() && !batch.isEmpty())) {
                break;
            }
            boolean isServed = served.contains(next.account);
            int more = Math.max(
                    isServed ? next.effort : next.firstEffort, next.account == null ? 0 : heavy.effort(next.account));
            if (effort + more > Effort.MOST) {
                (isServed ? behindOwn : passed).add(queue.remove());
            } else {
                bytes += next.bytes;
                effort += more;
                served.add(next.account);
                batch.add(queue.remove());
            }
        }
        passed.addAll(behindOwn);
        passed.reversed().forEach(queue::addFirst);
        queuedBytes -= bytes;
        return batch;
    }

    /** A queued operation and the future of its outcome. */
    private record Waiting(
            OperationId id,
            OperationRecord operation,
            int bytes,
            @Nullable AccountId account,
            int firstEffort,
            int effort,
            CompletableFuture<CommitOutcome<Applied>> outcome) {
        boolean isDelivery() {
            return operation.hasDeliver();
        }

        /**
         * Whether it begins a batch. So it passes no other one, which {@link OperationWriter#settle} counts on. And a replica that stops at an unknown format has
         * noted that format already: after its upgrade it would apply earlier operations of the entry under it.
         */
        boolean isBarrier() {
            return operation.hasFormatVersion();
        }

        /** Whether it is neither a delivery nor a step of a long change. */
        boolean isCommand() {
            return !operation.hasDeliver() && !operation.hasContinue();
        }
    }
}
