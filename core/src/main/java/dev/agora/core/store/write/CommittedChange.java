package dev.agora.core.store.write;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.StoredCoordinator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The positions that a committed operation advanced, to be published to the other nodes. It holds no mail content.
 *
 * @param positions the accounts and their positions afterwards; an operation that changed nothing may repeat another one's
 * @param types kinds of object that changed in them
 * @param revoked accounts of which an earlier credential no longer holds
 * @param settings settings objects that changed
 */
public record CommittedChange(
        Map<AccountId, Position> positions, Set<ChangeType> types, List<AccountId> revoked, List<String> settings) {
    private static final CommittedChange NOTHING = new CommittedChange(Map.of(), Set.of(), List.of(), List.of());

    private static final Set<ChangeType> OF_CLIENTS =
            EnumSet.of(ChangeType.MAILBOX, ChangeType.EMAIL, ChangeType.THREAD);
    private static final Set<ChangeType> OF_DELIVERIES =
            EnumSet.of(ChangeType.MAILBOX, ChangeType.EMAIL, ChangeType.THREAD, ChangeType.EMAIL_DELIVERY);

    /** Copies the collections. */
    public CommittedChange {
        positions = Map.copyOf(positions);
        types = Set.copyOf(types);
        revoked = List.copyOf(revoked);
        settings = List.copyOf(settings);
    }

    /** The change that {@code command} made when it came to {@code applied}. */
    public static CommittedChange of(Command command, Applied applied) {
        if (applied.result() instanceof OperationResult.Refused) {
            return NOTHING;
        }
        return switch (command) {
            case Command.CreateMailbox create -> moved(create.account(), applied);
            case Command.RaiseUidValidity raise -> moved(raise.account(), applied);
            case Command.Subscribe subscribe -> moved(subscribe.account(), applied);
            case Command.DeleteMailbox delete -> moved(delete.account(), applied);
            case Command.RenameMailbox rename -> moved(rename.account(), applied);
            case Command.SetMetadata set -> moved(set.account(), applied);
            case Command.Append append -> moved(append.account(), applied);
            case Command.ChangeMessages change -> moved(change.account(), applied);
            case Command.ChangeEmails change -> moved(change.account(), applied);
            case Command.ChangeMailbox change -> moved(change.account(), applied);
            case Command.DropMailbox drop -> moved(drop.account(), applied);
            case Command.IfInState conditional -> of(conditional.command(), applied);
            case Command.IfAccountInState conditional -> of(conditional.command(), applied);
            case Command.AsHolder fenced -> of(fenced.command(), applied);
            case Command.SetObjects set when set.isRevocation() -> revoked(set.account());
            case Command.SetObjects set ->
                set.kind()
                        .changeType()
                        .map(type -> moved(set.account(), Set.of(type), applied))
                        .orElse(NOTHING);
            case Command.RenameAccount rename -> moved(rename.account(), Set.of(ChangeType.IDENTITY), applied);
            case Command.Continue step -> moved(step.account(), applied);
            case Command.Deliver deliver -> delivered(deliver, applied);
            case Command.SetPassword _, Command.SetEnabled _, Command.DeleteAccount _ -> revoked(applied);
            case Command.ChangeCoordinator _ ->
                new CommittedChange(Map.of(), Set.of(), List.of(), List.of(StoredCoordinator.OBJECT));
            case Command.CreateAccount _,
                    Command.SetQuota _,
                    Command.SetAlias _,
                    Command.MoveAlias _,
                    Command.Announced _,
                    Command.Upload _,
                    Command.PutSetting _,
                    Command.SwapSettings _,
                    Command.ChangeBlock _,
                    Command.Purge _,
                    Command.SkipIds _,
                    Command.ClaimTask _,
                    Command.ReportTask _,
                    Command.RemoveTombstones _,
                    Command.FormatVersion _ -> NOTHING;
        };
    }

    /** Of a client's change: mailboxes count what is in them, so those move too. */
    private static CommittedChange moved(AccountId account, Applied applied) {
        return moved(account, OF_CLIENTS, applied);
    }

    private static CommittedChange moved(AccountId account, Set<ChangeType> types, Applied applied) {
        return applied.position().equals(Position.NONE)
                ? NOTHING
                : new CommittedChange(Map.of(account, applied.position()), types, List.of(), List.of());
    }

    private static CommittedChange revoked(Applied applied) {
        return applied.result() instanceof OperationResult.AccountChanged(AccountId account)
                ? revoked(account)
                : NOTHING;
    }

    private static CommittedChange revoked(AccountId account) {
        return new CommittedChange(Map.of(), Set.of(), List.of(account), List.of());
    }

    private static CommittedChange delivered(Command.Deliver deliver, Applied applied) {
        if (!(applied.result() instanceof OperationResult.Delivered(List<OperationResult.Recipient> recipients))) {
            return NOTHING;
        }
        Map<AccountId, Position> positions = new HashMap<>();
        for (int index = 0; index < recipients.size(); index++) {
            OperationResult.Recipient recipient = recipients.get(index);
            if (recipient.outcome() == OperationResult.DeliveryOutcome.DELIVERED) {
                AccountId account = deliver.recipients().get(index).account();
                positions.merge(account, recipient.position(), (one, other) -> one.isAfter(other) ? one : other);
            }
        }
        return new CommittedChange(positions, OF_DELIVERIES, List.of(), List.of());
    }
}
