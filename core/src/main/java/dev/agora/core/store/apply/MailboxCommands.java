package dev.agora.core.store.apply;

import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Job;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.MailboxChanged;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;

/** Changes of mailboxes. */
final class MailboxCommands {
    /** Mailboxes an account may have. */
    static final int MAX_MAILBOXES = 10_000;

    private MailboxCommands() {}

    static OperationResult create(AccountEdit edit, Command.CreateMailbox command) {
        String name = allowed(command.name());
        if (edit.reads().mailbox(edit.id(), name).isPresent()) {
            throw new Refusal(Reason.EXISTS, "mailbox '" + name + "' exists already");
        }
        if (!command.role().isEmpty()
                && edit.reads().mailboxes(edit.id()).stream()
                        .anyMatch(other -> other.role().equals(command.role()))) {
            throw new Refusal(Reason.EXISTS, "another mailbox has the special use " + command.role());
        }
        Optional<MailboxId> above = createAbove(edit, name);
        return new MailboxChanged(create(edit, above, lastLevel(name), command.role()), name);
    }

    /** Creates one level of a name that is free. */
    static MailboxId create(AccountEdit edit, Optional<MailboxId> above, String level, String role) {
        StoredAccount.Counters counters = edit.account().counters();
        if (counters.mailboxes() >= MAX_MAILBOXES) {
            throw new Refusal(Reason.OVER_QUOTA, "an account has at most " + MAX_MAILBOXES + " mailboxes");
        }
        MailboxId id = new MailboxId(counters.mailbox() + 1);
        long validity = nextValidity(edit);
        edit.put(edit.account()
                .withCounters(
                        new StoredAccount.Counters(id.value(), counters.email(), validity, counters.mailboxes() + 1)));
        StoredMailbox created = new StoredMailbox(
                id,
                above,
                level,
                role,
                0,
                false,
                new StoredMailbox.Uids(validity, 1, 1),
                StoredMailbox.Changes.NONE,
                StoredMailbox.Totals.EMPTY,
                Collections.emptySortedSet());
        String name = edit.reads().nameOf(edit.id(), created);
        edit.writes().put(Table.MAILBOX_NAMES, Keys.name(edit.id(), above, level), Keys.number(id.value()));
        // Who subscribed to the name before it had a mailbox wants to see this one.
        boolean isSubscribed = edit.reads().isSubscribed(edit.id(), name);
        if (isSubscribed) {
            edit.writes().delete(Table.SUBSCRIPTIONS, Keys.subscription(edit.id(), name));
        }
        edit.mailboxes().add(created.withSubscribed(isSubscribed));
        return id;
    }

    private static long nextValidity(AccountEdit edit) {
        Place place = edit.place();
        // Two histories that have parted count the same entries, but seldom at the same time.
        long time = edit.hasFormat(LogFormats.RAISED_VALIDITY) ? place.time().getEpochSecond() : 0;
        return Math.max(edit.account().counters().uidValidity() + 1, Math.max(place.seconds(), time) & Uid.MAX);
    }

    static OperationResult raiseValidity(AccountEdit edit, Command.RaiseUidValidity command) {
        StoredMailbox mailbox = edit.mailboxes().require(command.mailbox());
        StoredMailbox.Uids uids = mailbox.uids();
        if (uids.validity() == command.former()) {
            long validity = nextValidity(edit);
            StoredAccount.Counters last = edit.account().counters();
            edit.put(edit.account()
                    .withCounters(
                            new StoredAccount.Counters(last.mailbox(), last.email(), validity, last.mailboxes())));
            edit.mailboxes().put(mailbox.withUids(new StoredMailbox.Uids(validity, uids.next(), uids.firstRecent())));
        }
        return new OperationResult.Done();
    }

    static OperationResult announced(WriteSet writes, Command.Announced command) {
        writes.reads()
                .mailbox(command.account(), command.mailbox())
                .filter(mailbox -> mailbox.uids().firstRecent() < command.below())
                .ifPresent(mailbox -> {
                    StoredMailbox.Uids uids = mailbox.uids();
                    StoredMailbox told = mailbox.withUids(new StoredMailbox.Uids(
                            uids.validity(), uids.next(), Math.min(command.below(), uids.next())));
                    writes.put(
                            Table.MAILBOXES, Keys.mailbox(command.account(), command.mailbox()), RowCodec.encode(told));
                });
        return new OperationResult.Done();
    }

    static OperationResult delete(AccountEdit edit, Command.DeleteMailbox command, OperationId id) {
        String name = MailboxName.canonical(command.name());
        return delete(edit, require(edit, name), name, id);
    }

    /** Takes a mailbox's name away; its messages go as the job of the operation {@code id}. */
    static OperationResult delete(AccountEdit edit, StoredMailbox mailbox, String name, OperationId id) {
        if (name.equals(MailboxName.INBOX)) {
            throw new Refusal(Reason.FORBIDDEN, "INBOX cannot be deleted");
        }
        if (edit.reads().hasChildren(edit.id(), mailbox.id())) {
            boolean isTold = edit.hasFormat(LogFormats.MAILBOXES_APART);
            throw new Refusal(
                    isTold ? Reason.HAS_CHILDREN : Reason.FORBIDDEN,
                    "mailbox '" + name + "' has mailboxes below it: delete those first");
        }
        if (mailbox.isSubscribed() && (!edit.isBounded() || hasRoomForSubscription(edit))) {
            // RFC 9051 §6.3.7: a subscription outlives its mailbox.
            edit.writes().put(Table.SUBSCRIPTIONS, Keys.subscription(edit.id(), name), new byte[0]);
        }
        StoredAccount.Counters counters = edit.account().counters();
        edit.put(edit.account()
                .withCounters(new StoredAccount.Counters(
                        counters.mailbox(), counters.email(), counters.uidValidity(), counters.mailboxes() - 1)));
        edit.writes().delete(Table.MAILBOX_NAMES, Keys.name(edit.id(), mailbox.parent(), mailbox.name()));
        edit.mailboxes().put(mailbox.withName(Optional.empty(), ""));
        Jobs.begin(edit.writes(), id, new Job.DropMailbox(edit.id(), mailbox.id()));
        return new MailboxChanged(mailbox.id(), name);
    }

    static OperationResult rename(AccountEdit edit, Command.RenameMailbox command) {
        String from = MailboxName.canonical(command.from());
        StoredMailbox mailbox = require(edit, from);
        String to = allowed(command.to());
        if (from.equals(MailboxName.INBOX)) {
            throw new Refusal(Reason.FORBIDDEN, "INBOX cannot be renamed, only its messages can be moved");
        }
        if (edit.reads().mailbox(edit.id(), to).isPresent()) {
            throw new Refusal(Reason.EXISTS, "mailbox '" + to + "' exists already");
        }
        if (MailboxName.isBelow(to, from)) {
            throw new Refusal(Reason.INVALID, "mailbox '" + from + "' cannot move below itself");
        }
        move(edit, mailbox, createAbove(edit, to), lastLevel(to));
        return new MailboxChanged(mailbox.id(), to);
    }

    /** Gives a mailbox another name that is free, or another place; those below it follow. */
    static void move(AccountEdit edit, StoredMailbox mailbox, Optional<MailboxId> above, String level) {
        if (edit.isBounded()) {
            NamesBelow.requireAllowed(edit, mailbox, mailbox.withName(above, level));
        }
        edit.writes().delete(Table.MAILBOX_NAMES, Keys.name(edit.id(), mailbox.parent(), mailbox.name()));
        edit.writes()
                .put(
                        Table.MAILBOX_NAMES,
                        Keys.name(edit.id(), above, level),
                        Keys.number(mailbox.id().value()));
        edit.mailboxes().put(mailbox.withName(above, level));
    }

    static OperationResult subscribe(AccountEdit edit, Command.Subscribe command) {
        String name = allowed(command.name());
        Optional<StoredMailbox> mailbox = edit.reads().mailbox(edit.id(), name);
        if (mailbox.isPresent()) {
            edit.mailboxes().put(mailbox.get().withSubscribed(command.subscribed()));
            if (!command.subscribed()) {
                endHiddenSubscription(edit, name);
            }
            return new OperationResult.Done();
        }
        byte[] key = Keys.subscription(edit.id(), name);
        if (!command.subscribed()) {
            edit.writes().delete(Table.SUBSCRIPTIONS, key);
        } else if (hasRoomForSubscription(edit)) {
            edit.writes().put(Table.SUBSCRIPTIONS, key, new byte[0]);
        } else {
            throw new Refusal(
                    Reason.OVER_QUOTA, "an account has at most " + MAX_MAILBOXES + " subscriptions without a mailbox");
        }
        return new OperationResult.Done();
    }

    /** Ends the subscription that a name had before a renaming gave it a mailbox. It would show again when that mailbox leaves the name. */
    static void endHiddenSubscription(AccountEdit edit, String name) {
        if (edit.hasFormat(LogFormats.FINAL_REMOVALS) && edit.reads().isSubscribed(edit.id(), name)) {
            edit.writes().delete(Table.SUBSCRIPTIONS, Keys.subscription(edit.id(), name));
        }
    }

    private static boolean hasRoomForSubscription(AccountEdit edit) {
        return edit.reads().danglingSubscriptions(edit.id()).size() < MAX_MAILBOXES;
    }

    private static StoredMailbox require(AccountEdit edit, String name) {
        return edit.reads()
                .mailbox(edit.id(), name)
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no mailbox '" + name + "'"));
    }

    /** Creates the levels above a name that are not there; the last of them, empty at the top. */
    private static Optional<MailboxId> createAbove(AccountEdit edit, String name) {
        String[] levels = MailboxName.levels(name);
        Optional<MailboxId> above = Optional.empty();
        for (String level : Arrays.copyOf(levels, levels.length - 1)) {
            Optional<MailboxId> present = edit.reads().child(edit.id(), above, level);
            above = present.isPresent() ? present : Optional.of(create(edit, above, level, ""));
        }
        return above;
    }

    private static String lastLevel(String name) {
        return name.substring(name.lastIndexOf(MailboxName.SEPARATOR) + 1);
    }

    /** The canonical form of a full name; refused when no mailbox may have it. */
    static String allowed(String given) {
        String name = MailboxName.canonical(given);
        MailboxName.problem(name).ifPresent(problem -> {
            throw new Refusal(Reason.INVALID, problem);
        });
        return name;
    }
}
