package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.store.SettingsState;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.ResultCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.write.CommittedChange;
import dev.agora.core.wireformat.store.OperationRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes the effects of a log entry as a pure function of the entry and the state. Command time is what the leader
 * stamped on the entry; it goes back only when clocks were set back by more than a day (ADR 69). Repeats of an
 * operation id are answered with the first result and change nothing. Confined to the applying thread.
 */
public final class EntryApplier {
    /** Command time waits for clocks that are behind it by this much at most. Part of the log's format. */
    private static final long LONGEST_STANDSTILL_MILLIS = 24L * 60 * 60 * 1000;

    /** The year 2020. A clock that shows less has lost its time, as with an empty battery, and is not followed. Part of the log's format. */
    private static final long EARLIEST_MILLIS = 1_577_836_800_000L;

    private final WriteSet writes;
    private final long index;
    private final List<AccountId> revoked = new ArrayList<>();
    private final long now;

    /** The same for all operations of an entry; 0 until the first one needs it. */
    private long floor;

    private EntryApplier(StateReader state, Instant time, long index) {
        this.writes = new WriteSet(state);
        this.index = index;
        this.now = moveTime(writes, time.toEpochMilli());
    }

    /** The command time of an entry with this stamp. */
    private static long moveTime(WriteSet writes, long stamp) {
        long before = writes.reads().time().toEpochMilli();
        boolean isSetBack = before - stamp > LONGEST_STANDSTILL_MILLIS && stamp >= EARLIEST_MILLIS;
        if (!isSetBack || !writes.hasFormat(LogFormats.BOUNDED_WORK)) {
            return Math.max(before, stamp);
        }
        Remembered.OPERATIONS.rewind(writes);
        Remembered.DELIVERIES.rewind(writes);
        return stamp;
    }

    /** Computes the effects of an entry, which has at most {@link Position#OPERATIONS_PER_ENTRY} operations. */
    public static Effects compute(StateReader state, Entry applied, long index) {
        List<Operation> operations = applied.operations();
        if (operations.size() > Position.OPERATIONS_PER_ENTRY) {
            throw new IllegalArgumentException("an entry has at most " + Position.OPERATIONS_PER_ENTRY
                    + " operations, entry " + index + " has " + operations.size());
        }
        EntryApplier entry = new EntryApplier(state, applied.time(), index);
        List<Applied> results = new ArrayList<>();
        for (int ordinal = 0; ordinal < operations.size(); ordinal++) {
            results.add(entry.apply(operations.get(ordinal), ordinal));
        }
        Remembered.OPERATIONS.trim(entry.writes, entry.now, operations.size());
        Remembered.DELIVERIES.trim(entry.writes, entry.now, entry.fingerprintsAdded(operations.size()));
        entry.writes.put(Table.META, Keys.CLOCK, Keys.number(entry.now));
        return new Effects(entry.writes, results, entry.revoked);
    }

    /** At least one for each operation; a delivery adds one for each recipient. */
    private int fingerprintsAdded(int operations) {
        int added = writes.writes(Remembered.DELIVERIES.times()).size();
        return added > operations && writes.hasFormat(LogFormats.BOUNDED_WORK) ? added : operations;
    }

    private Applied apply(Operation operation, int ordinal) {
        Optional<Applied> before = writes.reads().operation(operation.id());
        if (before.isPresent()) {
            return before.get();
        }
        if (floor == 0) {
            floor = readFloor();
        }
        WorkMeter meter = new WorkMeter(writes);
        Step step = new Step(new WriteSet(meter), Place.of(floor, index, ordinal, now), operation);
        Applied applied;
        try {
            OperationResult result = step.run(operation.command(), index);
            writes.merge(step.writes);
            applied = new Applied(result, step.position, index);
            revoked.addAll(CommittedChange.of(operation.command(), applied).revoked());
        } catch (Refusal refusal) {
            applied = new Applied(refusal.result(), Position.NONE, index);
        }
        Remembered.OPERATIONS.put(writes, Keys.operation(operation.id()), remembered(applied, now), now);
        return new Applied(applied.result(), applied.position(), index, meter.work(step.writes));
    }

    /** The row by which a repeat of an operation is answered. */
    static byte[] remembered(Applied applied, long now) {
        return RowCodec.seal(OperationRow.newBuilder()
                .setAtMillis(now)
                .setApplied(ResultCodec.record(applied))
                .build());
    }

    /** Where positions begin: the command time of the first operation of the epoch, never less than in the epoch before. */
    private long readFloor() {
        byte[] key = Keys.floor(writes.reads().epoch());
        byte[] known = writes.get(Table.FLOORS, key);
        if (known != null) {
            return Keys.number(known);
        }
        long highest = writes.list(Table.FLOORS, new byte[0], (_, row) -> Keys.number(row)).stream()
                .reduce(now * Position.OPERATIONS_PER_ENTRY, Math::max);
        writes.put(Table.FLOORS, key, Keys.number(highest));
        return highest;
    }

    /** One operation under way; its writes count only when it is not refused. */
    private static final class Step {
        private final WriteSet writes;
        private final Place place;
        private final Operation operation;
        private Position position = Position.NONE;

        Step(WriteSet writes, Place place, Operation operation) {
            this.writes = writes;
            this.place = place;
            this.operation = operation;
        }

        OperationResult run(Command command, long index) {
            return switch (command) {
                case Command.CreateAccount c ->
                    edit(new AccountEdit(writes, AccountCommands.prepare(writes, c), place), AccountCommands::fill);
                case Command.SetPassword c -> AccountCommands.setPassword(writes, c);
                case Command.SetEnabled c -> AccountCommands.setEnabled(writes, c);
                case Command.SetQuota c -> AccountCommands.setQuota(writes, c);
                case Command.SetAlias c -> AccountCommands.setAlias(writes, c);
                case Command.MoveAlias c -> AccountCommands.moveAlias(writes, c);
                case Command.RenameAccount c -> edit(c.account(), edit -> AccountCommands.rename(edit, c));
                case Command.DeleteAccount c -> AccountCommands.delete(writes, c, operation.id());
                case Command.CreateMailbox c -> edit(c.account(), edit -> MailboxCommands.create(edit, c));
                case Command.DeleteMailbox c ->
                    edit(c.account(), edit -> MailboxCommands.delete(edit, c, operation.id()));
                case Command.RenameMailbox c -> edit(c.account(), edit -> MailboxCommands.rename(edit, c));
                case Command.Subscribe c -> edit(c.account(), edit -> MailboxCommands.subscribe(edit, c));
                case Command.SetMetadata c -> edit(c.account(), edit -> MetadataCommands.set(edit, c));
                case Command.Deliver c -> new DeliveryCommands(writes, place, operation.at()).deliver(c);
                case Command.Append c -> edit(c.account(), edit -> Arrivals.append(edit, c));
                case Command.ChangeMessages c -> edit(c.account(), edit -> Jobs.begin(edit, c, operation.id()));
                case Command.ChangeEmails c -> edit(c.account(), edit -> EmailChanges.apply(edit, c));
                case Command.ChangeMailbox c -> edit(c.account(), edit -> MailboxEdits.change(edit, c));
                case Command.DropMailbox c -> edit(c.account(), edit -> MailboxEdits.drop(edit, c, operation.id()));
                case Command.SetObjects c -> edit(c.account(), edit -> ObjectCommands.set(edit, c));
                case Command.Upload c -> Uploads.keep(writes, c, place.now());
                case Command.IfInState c -> {
                    requireState(c);
                    yield run(c.command(), index);
                }
                case Command.IfAccountInState c -> {
                    AccountCommands.requireState(writes, c);
                    yield run(c.command(), index);
                }
                case Command.Continue c -> resume(c, index);
                case Command.RaiseUidValidity c -> edit(c.account(), edit -> MailboxCommands.raiseValidity(edit, c));
                case Command.Announced c -> MailboxCommands.announced(writes, c);
                case Command.Purge c -> Purge.apply(writes, c.graceMillis(), place.now());
                case Command.ClaimTask c -> TaskCommands.claim(writes, c, place.time());
                case Command.ReportTask c -> TaskCommands.report(writes, c, place.time());
                case Command.AsHolder c -> {
                    var _ = TaskCommands.held(writes, c.task(), c.token());
                    yield run(c.command(), index);
                }
                case Command.RemoveTombstones c -> Tombstones.remove(writes, c);
                case Command.SkipIds c -> SkippedIds.apply(writes, c, place.now());
                case Command.PutSetting c -> putSetting(c);
                case Command.SwapSettings c -> swapSettings(c);
                case Command.FormatVersion c -> formatVersion(c);
                case Command.ChangeBlock c -> BlockCommands.apply(writes, c.change(), place.now());
                case Command.ChangeCoordinator c -> CoordinatorSteps.apply(writes, c.step(), place.now());
            };
        }

        private void requireState(Command.IfInState condition) {
            Position state = writes.reads()
                    .account(condition.account())
                    .map(account -> account.positions().states().getOrDefault(condition.type(), Position.NONE))
                    .orElse(Position.NONE);
            if (!state.equals(condition.state())) {
                throw new Refusal(
                        Reason.OTHER_STATE,
                        "the state is " + state + " now, not " + condition.state() + ": fetch the changes first");
            }
        }

        private OperationResult resume(Command.Continue command, long index) {
            Applied applied = Jobs.resume(writes, place, command, index);
            position = applied.position();
            return applied.result();
        }

        private OperationResult edit(AccountId account, Function<AccountEdit, OperationResult> change) {
            return edit(AccountEdit.open(writes, account, place), change);
        }

        private OperationResult edit(AccountEdit edit, Function<AccountEdit, OperationResult> change) {
            OperationResult result = change.apply(edit);
            position = edit.finish();
            return result;
        }

        private OperationResult putSetting(Command.PutSetting command) {
            if (command.value().length == 0) {
                writes.delete(Table.SETTINGS, Keys.text(command.key()));
            } else {
                writes.put(Table.SETTINGS, Keys.text(command.key()), command.value());
            }
            return new OperationResult.Done();
        }

        private OperationResult swapSettings(Command.SwapSettings command) {
            if (!SettingsState.of(writes.reads().settings(command.prefix())).equals(command.state())) {
                throw new Refusal(Reason.OTHER_STATE, "the settings " + command.prefix() + " were changed meanwhile");
            }
            command.changes().forEach(this::putSetting);
            return new OperationResult.Done();
        }

        private OperationResult formatVersion(Command.FormatVersion command) {
            int next = Math.max(writes.reads().logFormat(), command.version());
            writes.put(Table.META, Keys.LOG_FORMAT, Keys.number(next));
            return new OperationResult.Done();
        }
    }
}
