package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Job;
import dev.agora.core.store.command.JobCodec;
import dev.agora.core.store.command.JobProgress;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.MessagesChanged;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Changes that are too long for one entry: the first step belongs to the operation itself, {@link Command.Continue} does each further one. What is to do
 * and how far it is stands in rows, so a job outlives whoever asked for it.
 */
final class Jobs {

    private static final JobProgress BEGIN = new JobProgress(0, MessagesChanged.NOTHING);

    private static final int MOST_ORIGINALS = 100;

    /** Each step rewrites the list. Beyond it, a session is told of its own changes as if others had made them. Part of the log's format. */
    private static final int MOST_RANGES = 4096;

    private Jobs() {}

    /** Begins to change messages; the result when that is done, else {@link OperationResult.Running}. */
    static OperationResult begin(AccountEdit edit, Command.ChangeMessages command, OperationId id) {
        return step(edit, command, id, BEGIN);
    }

    /** Notes a job whose steps come later. */
    static void begin(WriteSet writes, OperationId id, Job job) {
        writes.put(Table.JOBS, Keys.operation(id), JobCodec.encode(job));
    }

    /** Does the next step of a job; of one that is over, its result. */
    static Applied resume(WriteSet writes, Place place, Command.Continue command, long index) {
        byte[] key = Keys.operation(command.job());
        byte[] row = writes.get(Table.JOBS, key);
        Optional<Applied> begun = writes.reads().operation(command.job());
        if (row == null) {
            return begun.orElseGet(() -> new Applied(new OperationResult.Done(), Position.NONE, index));
        }
        Job job = JobCodec.job(row);
        WriteSet own = new WriteSet(writes);
        Applied applied;
        try {
            applied = step(own, place, job, command.job(), index);
            writes.merge(own);
        } catch (Refusal refusal) {
            applied = new Applied(refused(writes, job, command.job(), refusal.result()), Position.NONE, index);
        }
        if (!(applied.result() instanceof OperationResult.Running)) {
            writes.delete(Table.JOBS, key);
            writes.delete(Table.JOB_PROGRESS, key);
            if (begun.filter(known -> known.result() instanceof OperationResult.Running)
                    .isPresent()) {
                writes.put(Table.OPERATIONS, key, EntryApplier.remembered(applied, place.now()));
            }
        }
        return applied;
    }

    /** A COPY goes on as a job that removes its copies. Any other job ends, and its earlier steps stay (for MOVE, RFC 6851 §3.3). */
    private static OperationResult refused(WriteSet writes, Job job, OperationId id, OperationResult.Refused refusal) {
        if (job instanceof Job.Messages(Command.ChangeMessages command)
                && command.change() instanceof Command.Change.CopyTo(MailboxId target)
                && writes.hasFormat(LogFormats.WHOLE_COPIES)) {
            UidSet copies = progress(writes, id).result().made();
            begin(writes, id, new Job.UndoCopy(job.account(), target, copies, refusal));
            writes.delete(Table.JOB_PROGRESS, Keys.operation(id));
            return new OperationResult.Running();
        }
        return refusal;
    }

    private static JobProgress progress(WriteSet writes, OperationId id) {
        byte[] row = writes.get(Table.JOB_PROGRESS, Keys.operation(id));
        return row == null ? BEGIN : JobCodec.progress(row);
    }

    private static Applied step(WriteSet writes, Place place, Job job, OperationId id, long index) {
        return switch (job) {
            case Job.DropAccount(AccountId account) ->
                new Applied(AccountRemoval.step(writes, account, id), Position.NONE, index);
            case Job.DropMailbox drop ->
                edit(writes, place, job, index, edit -> MailboxRemoval.step(edit, drop.mailbox(), id));
            case Job.Messages(Command.ChangeMessages change) ->
                edit(writes, place, job, index, edit -> step(edit, change, id, progress(writes, id)));
            case Job.UndoCopy undo -> edit(writes, place, job, index, edit -> undo(edit, undo, id));
        };
    }

    private static Applied edit(
            WriteSet writes, Place place, Job job, long index, Function<AccountEdit, OperationResult> step) {
        AccountEdit edit = AccountEdit.open(writes, job.account(), place);
        OperationResult result = step.apply(edit);
        return new Applied(result, edit.finish(), index);
    }

    private static OperationResult step(
            AccountEdit edit, Command.ChangeMessages command, OperationId id, JobProgress before) {
        JobProgress step = MessageChanges.step(edit, command, before);
        boolean isFull = step.result().ranges().size() >= MOST_RANGES && edit.hasFormat(LogFormats.BOUNDED_ROWS);
        MessagesChanged result =
                isFull ? step.result() : withRange(step.result(), edit.log().range());
        if (command.uids().next(step.reached() + 1) == 0) {
            return result;
        }
        if (before.reached() == 0) {
            begin(edit.writes(), id, new Job.Messages(command));
        }
        edit.writes()
                .put(Table.JOB_PROGRESS, Keys.operation(id), JobCodec.encode(new JobProgress(step.reached(), result)));
        return new OperationResult.Running();
    }

    private static MessagesChanged withRange(MessagesChanged result, Optional<PositionRange> range) {
        if (range.isEmpty()) {
            return result;
        }
        List<PositionRange> ranges = new ArrayList<>(result.ranges());
        ranges.add(range.get());
        return new MessagesChanged(
                result.uidValidity(), result.copied(), result.made(), result.modified(), ranges, result.count());
    }

    /** Removes some copies. The refusal comes in a step that changes nothing, because other nodes are not told of a refused operation. */
    private static OperationResult undo(AccountEdit edit, Job.UndoCopy job, OperationId id) {
        if (job.copies().isEmpty()) {
            return job.refusal();
        }
        boolean keepsLastPlaces = edit.hasFormat(LogFormats.OVERTAKEN_JOBS);
        UidSet.Builder removed = new UidSet.Builder();
        MessageReads reads = edit.messages();
        for (Uid uid : job.copies().first(MessageChanges.MOST_CHANGED).toList()) {
            if (edit.isFull()) {
                break;
            }
            removed.add(uid.value());
            // Another client may have expunged or moved a copy meanwhile.
            reads.present(job.mailbox(), uid)
                    .filter(copy -> !keepsLastPlaces || !isLastPlace(edit, copy, job.mailbox()))
                    .ifPresent(copy -> edit.emails().remove(copy, job.mailbox()));
        }
        begin(
                edit.writes(),
                id,
                new Job.UndoCopy(job.account(), job.mailbox(), job.copies().without(removed.build()), job.refusal()));
        return new OperationResult.Running();
    }

    /** Whether a copy is all that will be left of its original, which a client may have removed because it saw the copy. */
    private static boolean isLastPlace(AccountEdit edit, StoredEmail copy, MailboxId mailbox) {
        Membership own = copy.in(mailbox).orElseThrow();
        // A twin is a copy that is a message of its own. It arrived together with its place.
        boolean isTwin = !own.changed().isAfter(copy.changes().arrived());
        if (isTwin && !edit.hasFormat(LogFormats.CLEAN_REFUSALS)) {
            return false;
        }
        return !outlasts(edit, copy.without(mailbox), own) && !(isTwin && hasOriginal(edit, copy, own));
    }

    /** Whether a message has a place that is no nearer to its end than the copy is. */
    private static boolean outlasts(AccountEdit edit, StoredEmail email, Membership copy) {
        return email.mailboxes().entrySet().stream()
                .anyMatch(place -> (!place.getValue().isDeleted() || copy.isDeleted())
                        && !EmailChanges.isDropped(edit, place.getKey()));
    }

    /** Looks at a bounded number of messages with the same bytes; false in doubt. */
    private static boolean hasOriginal(AccountEdit edit, StoredEmail twin, Membership own) {
        Predicate<StoredEmail> isOriginal = other -> !other.id().equals(twin.id())
                && Arrays.equals(other.content().header(), twin.content().header())
                && outlasts(edit, other, own);
        int[] left = {MOST_ORIGINALS};
        return edit.messages()
                .firstOf(twin.content().blob(), other -> {
                    edit.load()
                            .add(1 + other.keywords().size() + other.mailboxes().size());
                    return --left[0] == 0 || isOriginal.test(other);
                })
                .filter(isOriginal)
                .isPresent();
    }
}
