package dev.agora.core.store.command;

import com.google.protobuf.ByteString;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.SetEdit;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.row.CoordinatorValue;
import dev.agora.core.store.row.StoredTask;
import dev.agora.core.store.row.Tombstone;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One operation of every kind and shape, by name: what the golden file holds. */
public final class SampleCommands {
    private static final AccountId ACCOUNT = new AccountId(3);
    private static final MailboxId MAILBOX = new MailboxId(5);
    private static final UidSet UIDS = UidSet.of(1, 3, 4, 5, Uid.MAX);

    private SampleCommands() {}

    /** One command of each kind, by name. */
    public static Map<String, Command> all() {
        Map<String, Command> all = new LinkedHashMap<>();
        all.put("create-account", new Command.CreateAccount("ann@example.org", "hash"));
        all.put("set-password", new Command.SetPassword("ann@example.org", "other"));
        all.put("set-enabled", new Command.SetEnabled("ann@example.org", true));
        all.put("set-quota", new Command.SetQuota("ann@example.org", 5_000_000_000L));
        all.put("announced", new Command.Announced(ACCOUNT, MAILBOX, 5_000_000_000L));
        all.put("rename-account", new Command.RenameAccount(ACCOUNT, "anna@example.org"));
        all.put("move-alias", new Command.MoveAlias("info@example.org", "ann@example.org", "bob@example.org"));
        all.put("set-alias", new Command.SetAlias("ann@example.org", "anna@example.org", true));
        all.put(
                "if-account-in-state",
                new Command.IfAccountInState("ann@example.org", "0f", new Command.SetQuota("ann@example.org", 7)));
        all.put("delete-account", new Command.DeleteAccount("ann@example.org"));
        all.put("create-mailbox", new Command.CreateMailbox(ACCOUNT, "work/now", "sent"));
        all.put("delete-mailbox", new Command.DeleteMailbox(ACCOUNT, "work"));
        all.put("rename-mailbox", new Command.RenameMailbox(ACCOUNT, "work", "Büro"));
        all.put("subscribe", new Command.Subscribe(ACCOUNT, "work", true));
        all.put("deliver-inline", new Command.Deliver(inline(), targets()));
        all.put("deliver-stored", new Command.Deliver(stored(), targets()));
        var client = new Command.Append.Arrival(inline(), List.of("\\Seen", "todo"), Instant.ofEpochMilli(-1));
        var imported = new Command.Append.Arrival(stored(), List.of(), Instant.EPOCH, bytes("x"), new byte[32]);
        all.put("append", new Command.Append(ACCOUNT, List.of(MAILBOX, new MailboxId(6)), List.of(client, imported)));
        var replaced = new Command.Append.Replaced(new MailboxId(7), new Uid(Uid.MAX));
        all.put("replace", new Command.Append(ACCOUNT, List.of(MAILBOX), List.of(client), Optional.of(replaced)));
        for (FlagMode mode : FlagMode.values()) {
            int number =
                    List.of(FlagMode.REPLACE, FlagMode.ADD, FlagMode.REMOVE).indexOf(mode);
            var flags = new Command.Change.SetFlags(mode, List.of("\\Deleted"), Optional.of(new Position(number)));
            all.put("set-flags-" + number, new Command.ChangeMessages(ACCOUNT, MAILBOX, UIDS, flags));
        }
        MailboxId target = new MailboxId(6);
        all.put("copy", new Command.ChangeMessages(ACCOUNT, MAILBOX, UIDS, new Command.Change.CopyTo(target)));
        all.put("move", new Command.ChangeMessages(ACCOUNT, MAILBOX, UIDS, new Command.Change.MoveTo(target)));
        all.put("expunge", new Command.ChangeMessages(ACCOUNT, MAILBOX, UIDS, new Command.Change.Expunge()));
        var comment = new Command.SetMetadata.Entry("/shared/comment", Optional.of(bytes("hi")));
        var removed = new Command.SetMetadata.Entry("/private/comment", Optional.empty());
        all.put("set-metadata", new Command.SetMetadata(ACCOUNT, Optional.of(MAILBOX), List.of(comment, removed)));
        all.put("set-metadata-of-account", new Command.SetMetadata(ACCOUNT, Optional.empty(), List.of(comment)));
        all.putAll(byIds());
        all.put("continue", new Command.Continue(ACCOUNT, new OperationId(3, -4)));
        all.put("raise-uid-validity", new Command.RaiseUidValidity(ACCOUNT, MAILBOX, 4_000_000_000L));
        all.put("skip-ids", new Command.SkipIds(5_000_000_000L));
        all.put("purge", new Command.Purge(3_600_000));
        all.putAll(ofTheCluster());
        return all;
    }

    private static Map<String, Command> ofTheCluster() {
        Map<String, Command> all = new LinkedHashMap<>();
        all.put(
                "swap-settings",
                new Command.SwapSettings("k", "0f", List.of(new Command.PutSetting("key", bytes("value")))));
        all.put("put-setting", new Command.PutSetting("key", bytes("value")));
        all.put(
                "change-block",
                new Command.ChangeBlock(new BlockChange(
                        "192.0.2.0/24", true, Instant.ofEpochMilli(1_700_000_000_000L), "guessing", 77)));
        all.put("format-version", new Command.FormatVersion(1));
        CoordinatorValue value = new CoordinatorValue("Zenoh", ByteString.copyFromUtf8("sealed"));
        all.put("coordinator-first", new Command.ChangeCoordinator(new CoordinatorStep.First(value)));
        all.put("coordinator-prepare", new Command.ChangeCoordinator(new CoordinatorStep.Prepare(4, value)));
        all.put("coordinator-switch", new Command.ChangeCoordinator(new CoordinatorStep.Switch(5)));
        all.put(
                "coordinator-rollback",
                new Command.ChangeCoordinator(
                        new CoordinatorStep.Rollback(5, new TreeMap<>(Map.of(new NodeId(2), "down")))));
        all.put("coordinator-settle", new Command.ChangeCoordinator(new CoordinatorStep.Settle(5)));
        all.putAll(ofTasks());
        return all;
    }

    private static Map<String, Command> ofTasks() {
        Map<String, Command> all = new LinkedHashMap<>();
        String task = "purge.accounts";
        all.put("claim-task", new Command.ClaimTask(task, 6, new NodeId(2), new BootId(3, -4)));
        all.put("report-task-running", new Command.ReportTask(task, 7, Optional.empty()));
        all.put(
                "report-task-ended",
                new Command.ReportTask(task, 7, Optional.of(new StoredTask.Outcome(true, "no leader"))));
        all.put("as-holder", new Command.AsHolder(task, 7, new Command.PutSetting("key", bytes("value"))));
        all.put(
                "remove-tombstones",
                new Command.RemoveTombstones(
                        ACCOUNT,
                        List.of(
                                new Tombstone.OfObject(ChangeType.EMAIL, 9, new Position(44)),
                                new Tombstone.OfUid(MAILBOX, new Uid(Uid.MAX), new Position(45)))));
        return all;
    }

    private static Map<String, Command> byIds() {
        Map<String, Command> all = new LinkedHashMap<>();
        EmailChange update = new EmailChange.Update(
                new EmailId(9),
                new SetEdit<>(false, List.of("\\Seen"), List.of("todo")),
                SetEdit.replace(List.of(MAILBOX, new MailboxId(6))));
        all.put(
                "change-emails",
                new Command.ChangeEmails(ACCOUNT, List.of(update, new EmailChange.Destroy(new EmailId(8)))));
        MailboxFields fields = new MailboxFields(
                Optional.of(0L), Optional.of("Büro"), Optional.of("archive"), Optional.of(3), Optional.of(false));
        all.put("change-mailbox", new Command.ChangeMailbox(ACCOUNT, Optional.of(MAILBOX), fields));
        MailboxFields named = new MailboxFields(
                Optional.empty(), Optional.of("new"), Optional.empty(), Optional.empty(), Optional.empty());
        all.put("create-mailbox-of-fields", new Command.ChangeMailbox(ACCOUNT, Optional.empty(), named));
        all.put("drop-mailbox", new Command.DropMailbox(ACCOUNT, MAILBOX, true));
        var objects = List.of(new ObjectChange(0, Optional.of(bytes("{}"))), new ObjectChange(7, Optional.empty()));
        all.put("set-objects", new Command.SetObjects(ACCOUNT, ObjectKind.IDENTITY, objects));
        all.put("upload", new Command.Upload(ACCOUNT, new Body.Inline(blob(7), bytes("body"))));
        all.put(
                "if-in-state",
                new Command.IfInState(
                        ACCOUNT,
                        ChangeType.MAILBOX,
                        new Position(44),
                        new Command.DropMailbox(ACCOUNT, MAILBOX, false)));
        return all;
    }

    static Operation operation(Command command) {
        return new Operation(new OperationId(1, -2), Instant.ofEpochMilli(1_700_000_000_000L), command);
    }

    private static List<Command.Deliver.Target> targets() {
        byte[] fingerprint = new byte[32];
        Arrays.fill(fingerprint, (byte) 9);
        return List.of(
                new Command.Deliver.Target(ACCOUNT, "", Optional.empty(), bytes("Return-Path: <>\r\n"), fingerprint),
                new Command.Deliver.Target(new AccountId(4), "", Optional.of(MAILBOX), bytes("x"), new byte[0]));
    }

    private static NewMessage inline() {
        return new NewMessage(new Body.Inline(blob(7), bytes("body")), bytes("summary"), List.of(new byte[16]));
    }

    private static NewMessage stored() {
        return new NewMessage(new Body.Stored(blob(8), 50_000_000), bytes("summary"), List.of());
    }

    private static BlobId blob(int fill) {
        byte[] digest = new byte[BlobId.BYTES];
        Arrays.fill(digest, (byte) fill);
        return BlobId.of(digest);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
