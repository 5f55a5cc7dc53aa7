package dev.agora.core.store;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A log of one node that applies what it is given at once, while {@link #hasMajority}; {@link #outcomes} may take the place of an answer after the entry was applied. */
public final class SingleNodeLog implements ReplicatedLog {
    /** Entries in their order. */
    public final List<byte[]> entries = new ArrayList<>();

    /** Answers given instead of Committed, the first one first. */
    public final List<CommitOutcome<byte[]>> outcomes = new ArrayList<>();

    /** Entries of another node that this one applies with its next write or confirmed read. */
    public final List<byte[]> others = new CopyOnWriteArrayList<>();

    /** Whether a majority answers this node. */
    public volatile boolean hasMajority = true;

    /** While set, reads are not confirmed and writes commit, as when an election ends between the two. */
    public volatile boolean confirmsNoReads;

    /** While set, entries wait for the disks, and commit before the first entry that comes later. Reads are confirmed all the same. */
    public volatile boolean isStalled;

    /** Entries that the cluster has committed and this node lacks. */
    public volatile int unapplied;

    /** What {@link #isolation()} says. */
    public volatile Optional<String> isolation = Optional.empty();

    /** Once the log has so many entries, it rejects the next ones. */
    public volatile int mostEntries = Integer.MAX_VALUE;

    /** How often a read was to be confirmed. */
    public final AtomicInteger confirmedReads = new AtomicInteger();

    /** How many writes were given up. */
    public final AtomicInteger failedWrites = new AtomicInteger();

    private volatile LogApplier applier;

    /** What happens before entries, the first one first; guarded by this log. */
    private final Queue<Interlude> interludes = new ArrayDeque<>();

    /** Entries that are in the log and not committed; guarded by this log. */
    private final List<byte[]> stalled = new ArrayList<>();

    private record Interlude(Class<? extends Command> before, Runnable action) {}

    /** Applies to {@code applier}. */
    public SingleNodeLog(LogApplier applier) {
        this.applier = applier;
    }

    /** Adds a command to {@link #others}. */
    public void commitElsewhere(Command command) {
        Operation operation = new Operation(RandomSource.secure().operationId(), Instant.EPOCH, command);
        others.add(CommandCodec.encode(new Entry(Instant.EPOCH, List.of(operation))));
    }

    /** Runs {@code action} once, when the next command of a kind has passed all checks of its node and is not in the log yet. */
    public synchronized void before(Class<? extends Command> kind, Runnable action) {
        interludes.add(new Interlude(kind, action));
    }

    @Override
    public synchronized CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry) {
        Interlude next = interludes.peek();
        if (next != null
                && CommandCodec.decode(entry).operations().stream()
                        .anyMatch(operation -> next.before.isInstance(operation.command()))) {
            interludes.remove().action.run();
        }
        if (!hasMajority) {
            return CompletableFuture.completedFuture(new CommitOutcome.NotLeader<>(Optional.empty()));
        }
        if (entries.size() >= mostEntries) {
            return CompletableFuture.completedFuture(new CommitOutcome.Rejected<>("the log is full"));
        }
        if (isStalled) {
            stalled.add(entry);
            return CompletableFuture.completedFuture(new CommitOutcome.Unknown<>("the disks have stalled"));
        }
        stalled.forEach(this::apply);
        stalled.clear();
        applyOthers();
        byte[] result = apply(entry);
        return CompletableFuture.completedFuture(
                outcomes.isEmpty() ? new CommitOutcome.Committed<>(result) : outcomes.removeFirst());
    }

    /** Goes on as a leader that this node does not keep up with: applies to that one's empty replica from now on. */
    public synchronized void leaveBehind(LogApplier leader) {
        List<byte[]> before = List.copyOf(entries);
        entries.clear();
        applier = leader;
        before.forEach(this::apply);
    }

    private synchronized void applyOthers() {
        others.forEach(this::apply);
        others.clear();
    }

    private byte[] apply(byte[] entry) {
        entries.add(entry);
        return applier.apply(
                new LogApplier.AppliedEntry(1, applier.lastApplied().index() + 1), entry);
    }

    @Override
    public CompletionStage<CommitOutcome<Long>> readIndex() {
        confirmedReads.incrementAndGet();
        if (confirmsNoReads) {
            return CompletableFuture.completedFuture(new CommitOutcome.NotLeader<>(Optional.empty()));
        }
        if (!others.isEmpty()) {
            applyOthers();
        }
        return CompletableFuture.completedFuture(
                hasMajority
                        ? new CommitOutcome.Committed<>(applier.lastApplied().index() + unapplied)
                        : new CommitOutcome.NotLeader<>(Optional.empty()));
    }

    @Override
    public Optional<String> isolation() {
        return isolation;
    }

    @Override
    public void writeFailed() {
        failedWrites.incrementAndGet();
    }

    @Override
    public LogStatus status() {
        NodeId self = new NodeId(1);
        return new LogStatus(
                Optional.empty(),
                hasMajority ? LogStatus.Role.LEADER : LogStatus.Role.FOLLOWER,
                hasMajority ? Optional.of(self) : Optional.empty(),
                1,
                applier.lastApplied().index(),
                List.of(self),
                List.of());
    }
}
