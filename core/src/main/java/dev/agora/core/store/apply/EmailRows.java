package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.EmailCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of messages and all that is derived from them: lists, flags by UID, totals, threads, the account's size, the log of changes. Every change of a
 * message is a call of {@link #replace}. Confined to the applying thread.
 */
final class EmailRows {
    private final AccountEdit edit;
    private final WriteSet writes;
    private final AccountId account;

    EmailRows(AccountEdit edit) {
        this.edit = edit;
        this.writes = edit.writes();
        this.account = edit.id();
    }

    /** Puts a message in the place of what it was before, null for a new one. Returns it with its positions. */
    StoredEmail replace(@Nullable StoredEmail old, StoredEmail wanted) {
        Position at = edit.log().next();
        StoredEmail email = stamped(old, wanted, at);
        Set<MailboxId> concerned = email.mailboxes().keySet();
        if (old != null && !old.mailboxes().keySet().equals(concerned)) {
            concerned = new TreeSet<>(concerned);
            concerned.addAll(old.mailboxes().keySet());
        }
        int oldKeywords = old == null ? 0 : old.keywords().size();
        edit.load().add(concerned.size() + Math.max(email.keywords().size(), oldKeywords));
        boolean hasOtherKeywords = old != null && !old.keywords().equals(email.keywords());
        for (MailboxId mailbox : concerned) {
            place(mailbox, old, email, hasOtherKeywords);
        }
        boolean wasVisible = old != null && old.isVisible();
        list(Optional.empty(), email, wasVisible, email.isVisible());
        edit.threads().count(old, email, concerned);
        edit.overhead().count(old, email);
        edit.store(heldOctets(email) - heldOctets(old));
        edit.log()
                .move(
                        ChangeType.EMAIL,
                        old == null ? Position.NONE : old.changes().last(),
                        change(email));
        writes.put(Table.EMAILS, Keys.email(account, email.id()), EmailCodec.encode(email));
        return email;
    }

    /** Takes a message out of a mailbox. */
    void remove(StoredEmail email, MailboxId mailbox) {
        replace(email, email.without(mailbox));
    }

    /** A message counts towards the quota once, and only while a mailbox holds it. */
    private static long heldOctets(@Nullable StoredEmail email) {
        return email == null || email.mailboxes().isEmpty()
                ? 0
                : email.content().octets();
    }

    private StoredChange change(StoredEmail email) {
        StoredEmail.Changes changes = email.changes();
        boolean wasAway = changes.created().isAfter(changes.arrived()) && writes.hasFormat(LogFormats.EXACT_CHANGES);
        Position first = wasAway ? changes.arrived() : changes.created();
        return new StoredChange(email.id().value(), changes.last(), changes.created(), first, !email.isVisible());
    }

    private StoredEmail stamped(@Nullable StoredEmail old, StoredEmail email, Position at) {
        SortedMap<MailboxId, Membership> places = new TreeMap<>();
        email.mailboxes().forEach((mailbox, now) -> {
            boolean isSame = old != null && now.equals(old.mailboxes().get(mailbox));
            places.put(mailbox, isSame ? now : new Membership(now.uid(), now.isDeleted(), at, now.saved()));
        });
        StoredEmail.Changes before = old == null ? new StoredEmail.Changes(at, at, at, at, 0) : old.changes();
        boolean appears = email.isVisible() && old != null && !old.isVisible();
        boolean hasOtherKeywords = old != null && !old.keywords().equals(email.keywords());
        StoredEmail.Changes changes = new StoredEmail.Changes(
                before.arrived(),
                appears ? at : before.created(),
                at,
                hasOtherKeywords ? at : before.keywords(),
                places.isEmpty() ? edit.place().now() : 0);
        return new StoredEmail(email.id(), email.thread(), email.content(), email.keywords(), changes, places);
    }

    private void place(MailboxId mailbox, @Nullable StoredEmail old, StoredEmail email, boolean hasOtherKeywords) {
        Membership was = old == null ? null : old.mailboxes().get(mailbox);
        Membership is = email.mailboxes().get(mailbox);
        boolean isChanged = hasOtherKeywords || !Objects.equals(was, is);
        Optional<StoredMailbox> found = isChanged ? edit.mailboxes().find(mailbox) : Optional.empty();
        if (found.isEmpty()) {
            return;
        }
        StoredMailbox.Totals totals = found.get().totals();
        if (old != null && was != null) {
            totals = totals.with(old, was.isDeleted(), -1);
            if (is == null || !is.uid().equals(was.uid())) {
                leave(mailbox, email, was);
            }
        }
        if (is != null) {
            totals = totals.with(email, is.isDeleted(), 1);
            if (was == null || !is.uid().equals(was.uid())) {
                writes.put(
                        Table.UIDS,
                        Keys.uid(account, mailbox, is.uid().value()),
                        Keys.number(email.id().value()));
            }
            edit.mailboxes().block(mailbox, is.uid().value()).put(is.uid(), email.flags(mailbox));
        }
        list(Optional.of(mailbox), email, was != null && !was.isDeleted(), is != null && !is.isDeleted());
        StoredMailbox.Changes changes = found.get().changes();
        StoredMailbox after = found.get()
                .withTotals(totals)
                .withKeywords(email.keywords(), edit.overhead()::isCounted)
                .withChanges(new StoredMailbox.Changes(
                        changes.created(), changes.last(), email.changes().last(), changes.own()));
        edit.mailboxes().put(after);
        edit.load().add(after);
    }

    private void leave(MailboxId mailbox, StoredEmail email, Membership was) {
        edit.mailboxes().block(mailbox, was.uid().value()).remove(was.uid());
        writes.put(
                Table.VANISHED,
                Keys.vanished(
                        account, mailbox, email.changes().last(), was.uid().value()),
                new byte[0]);
        writes.put(
                Table.DUE,
                Keys.due(edit.place().now(), account, mailbox, was.uid()),
                Keys.number(email.id().value()));
    }

    private void list(Optional<MailboxId> mailbox, StoredEmail email, boolean was, boolean is) {
        if (was != is) {
            EmailId id = email.id();
            byte[] key = Keys.listed(account, mailbox, email.content().received(), id);
            if (is) {
                writes.put(Table.LISTS, key, Keys.number(email.thread().value()));
            } else {
                writes.delete(Table.LISTS, key);
            }
        }
    }
}
