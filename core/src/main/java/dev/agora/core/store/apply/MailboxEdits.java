package dev.agora.core.store.apply;

import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Reason;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.MailboxChanged;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.StoredMailbox;
import java.util.Optional;

/** Changes of mailboxes by their ids (RFC 8621 §2.5). */
final class MailboxEdits {
    private static final String INBOX_ROLE = "inbox";

    private MailboxEdits() {}

    static OperationResult change(AccountEdit edit, Command.ChangeMailbox command) {
        Optional<StoredMailbox> present = command.mailbox().map(edit.mailboxes()::require);
        MailboxFields fields = command.fields();
        Optional<MailboxId> above = fields.parent().isPresent()
                ? fields.parent().filter(parent -> parent > 0).map(MailboxId::new)
                : present.flatMap(StoredMailbox::parent);
        String level =
                fields.name().orElseGet(() -> present.map(StoredMailbox::name).orElse(""));
        String name = fullName(edit, above, level);
        String canonical = name.substring(name.lastIndexOf(MailboxName.SEPARATOR) + 1);
        boolean isMoved = present.isEmpty()
                || !present.get().name().equals(canonical)
                || !present.get().parent().equals(above);
        if (isMoved) {
            requireFree(edit, present, above, canonical);
        }
        requireRole(edit, present, fields);
        StoredMailbox mailbox = present.orElseGet(() -> edit.mailboxes()
                .require(MailboxCommands.create(
                        edit, above, canonical, fields.role().orElse(""))));
        if (isMoved && present.isPresent()) {
            MailboxCommands.move(edit, mailbox, above, canonical);
        }
        StoredMailbox moved = edit.mailboxes().require(mailbox.id());
        edit.mailboxes()
                .put(moved.withRole(
                                fields.role()
                                        .filter(role -> !role.equals(INBOX_ROLE))
                                        .orElse(moved.role()),
                                fields.sortOrder().orElse(moved.sortOrder()))
                        .withSubscribed(fields.isSubscribed().orElse(moved.isSubscribed())));
        if (fields.isSubscribed().equals(Optional.of(false))) {
            MailboxCommands.endHiddenSubscription(edit, name);
        }
        return new MailboxChanged(mailbox.id(), name);
    }

    /** The canonical full name of what shall stand there; refused when it is none, or there is nothing above it. */
    private static String fullName(AccountEdit edit, Optional<MailboxId> above, String level) {
        if (level.indexOf(MailboxName.SEPARATOR) >= 0) {
            throw new Refusal(
                    Reason.INVALID, "the name of a mailbox must not have a '" + MailboxName.SEPARATOR + "': " + level);
        }
        String prefix = above.map(id -> edit.mailboxes()
                        .findNamed(id)
                        .map(found -> edit.reads().nameOf(edit.id(), found) + MailboxName.SEPARATOR)
                        .orElseThrow(
                                () -> new Refusal(Reason.INVALID, "there is no mailbox " + id + " to be above it")))
                .orElse("");
        return MailboxCommands.allowed(prefix + level);
    }

    private static void requireFree(
            AccountEdit edit, Optional<StoredMailbox> moved, Optional<MailboxId> above, String level) {
        if (moved.filter(StoredMailbox::isInbox).isPresent()) {
            throw new Refusal(Reason.FORBIDDEN, "INBOX keeps its name and its place");
        }
        Optional<MailboxId> taken = edit.reads().child(edit.id(), above, level);
        if (taken.isPresent() && !taken.equals(moved.map(StoredMailbox::id))) {
            throw new Refusal(Reason.EXISTS, "there is a mailbox '" + level + "' at that place already");
        }
        Optional<StoredMailbox> higher = above.flatMap(edit.mailboxes()::find);
        while (moved.isPresent() && higher.isPresent()) {
            if (higher.get().id().equals(moved.get().id())) {
                throw new Refusal(Reason.INVALID, "a mailbox cannot move below itself");
            }
            higher = higher.get().parent().flatMap(edit.mailboxes()::find);
        }
    }

    private static void requireRole(AccountEdit edit, Optional<StoredMailbox> present, MailboxFields fields) {
        String role = fields.role().orElse("");
        boolean isInbox = present.filter(StoredMailbox::isInbox).isPresent();
        if (fields.role().isPresent() && isInbox != role.equals(INBOX_ROLE)) {
            throw new Refusal(Reason.INVALID, "the role inbox belongs to INBOX alone, for good");
        }
        boolean isTaken = !role.isEmpty()
                && edit.reads().mailboxes(edit.id()).stream()
                        .anyMatch(other -> other.role().equals(role)
                                && present.filter(own -> own.id().equals(other.id()))
                                        .isEmpty());
        if (isTaken) {
            throw new Refusal(Reason.INVALID, "another mailbox has the role " + role);
        }
    }

    static OperationResult drop(AccountEdit edit, Command.DropMailbox command, OperationId id) {
        StoredMailbox mailbox = edit.mailboxes().require(command.mailbox());
        if (edit.reads().hasChildren(edit.id(), mailbox.id())) {
            throw new Refusal(Reason.HAS_CHILDREN, "the mailbox has others below it: delete those first");
        }
        if (!command.removesEmails()
                && mailbox.totals().messages() > mailbox.totals().deleted()) {
            throw new Refusal(Reason.HAS_EMAILS, "the mailbox has messages");
        }
        // In JMAP a subscription belongs to the mailbox. One that stayed would be a folder that IMAP cannot open.
        StoredMailbox going = edit.hasFormat(LogFormats.LEFTOVERS_GO) ? mailbox.withSubscribed(false) : mailbox;
        String name = edit.reads().nameOf(edit.id(), mailbox);
        MailboxCommands.endHiddenSubscription(edit, name);
        return MailboxCommands.delete(edit, going, name, id);
    }
}
