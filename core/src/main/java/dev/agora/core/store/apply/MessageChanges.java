package dev.agora.core.store.apply;

import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.JobProgress;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult.MessagesChanged;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.UidBlock;
import dev.agora.core.store.row.UidBlock.Bit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** One step of a change of messages: at most {@value #MOST_CHANGED} of them, and fewer when they are a full {@link Load}, so that no other operation waits for longer. Confined to the applying thread. */
final class MessageChanges {
    static final int MOST_CHANGED = 500;
    private static final int MOST_LOOKED_AT = 50_000;
    /** Messages that are read together, with their threads. */
    private static final int PORTION = 50;

    /** A message, and the UID by which the command names it. */
    private record Named(Uid uid, StoredEmail email) {}

    private final AccountEdit edit;
    private final Command.ChangeMessages command;
    private final UidSet.Builder copied = new UidSet.Builder();
    private final UidSet.Builder made = new UidSet.Builder();
    private final UidSet.Builder modified = new UidSet.Builder();
    /** Flags before the change, and after it: the messages of a mailbox have few different ones. */
    private final Map<SortedSet<String>, SortedSet<String>> combined = new HashMap<>();

    private final boolean isFirst;
    private final boolean checksQuota;

    /** Whether this is a COPY that also takes the messages that have left its source. Their rows stay until {@link Purge}. Source: RFC 2180 §4.4.2. */
    private final boolean copiesRemoved;

    private long reached;
    private long count;

    private MessageChanges(AccountEdit edit, Command.ChangeMessages command, long reached) {
        this.edit = edit;
        this.command = command;
        this.isFirst = reached == 0;
        this.checksQuota = isFirst || edit.hasFormat(LogFormats.WHOLE_COPIES);
        this.copiesRemoved = command.change() instanceof Change.CopyTo && edit.hasFormat(LogFormats.OVERTAKEN_JOBS);
        this.reached = reached;
    }

    /** Does a step; how far it came is behind the last UID when nothing is left. {@link AccountEdit#finish} is the caller's. */
    static JobProgress step(AccountEdit edit, Command.ChangeMessages command, JobProgress before) {
        MessageChanges step = new MessageChanges(edit, command, before.reached());
        if (step.isFirst || !step.copiesRemoved) {
            edit.mailboxes().require(command.mailbox());
        }
        if (command.change() instanceof Change.SetFlags flags) {
            Arrivals.requireAllowed(edit, flags.flags());
        }
        step.run();
        edit.requireRoomForRows();
        MessagesChanged old = before.result();
        return new JobProgress(
                step.reached,
                new MessagesChanged(
                        target(command.change())
                                .map(mailbox ->
                                        edit.mailboxes().require(mailbox).uids().validity())
                                .orElse(0L),
                        old.copied().or(step.copied.build()),
                        old.made().or(step.made.build()),
                        old.modified().or(step.modified.build()),
                        old.ranges(),
                        old.count() + step.count));
    }

    private static Optional<MailboxId> target(Change change) {
        return switch (change) {
            case Change.CopyTo(MailboxId target) -> Optional.of(target);
            case Change.MoveTo(MailboxId target) -> Optional.of(target);
            case Change.SetFlags _, Change.Expunge _ -> Optional.empty();
        };
    }

    private void run() {
        Optional<MailboxId> target = target(command.change());
        // Where all of them have a UID to come, no copy fails half way.
        if (isFirst
                && target.isPresent()
                && edit.mailboxes().require(target.get()).uids().next()
                                + command.uids().size()
                        > Uid.MAX) {
            throw new Refusal(Reason.FORBIDDEN, "the mailbox has not enough UIDs left: rename it");
        }
        UidSet left = copiesRemoved ? chooseNamed() : choose();
        while (!left.isEmpty()) {
            UidSet portion = left.first(PORTION);
            List<Named> named = read(portion);
            edit.threads().load(named.stream().map(Named::email).toList());
            for (Named message : named) {
                change(message.uid, message.email);
                if (edit.isFull()) {
                    reached = message.uid.value();
                    return;
                }
            }
            left = left.without(portion);
        }
    }

    /** The next UIDs whose messages this step changes; moves on behind those that are passed over. */
    private UidSet choose() {
        Bit wanted = command.change() instanceof Change.Expunge ? Bit.DELETED : Bit.PRESENT;
        long end = edit.mailboxes().require(command.mailbox()).uids().next();
        UidSet.Builder chosen = new UidSet.Builder();
        int looked = 0;
        int found = 0;
        while (found < MOST_CHANGED && looked++ < MOST_LOOKED_AT) {
            long next = command.uids().next(reached + 1);
            if (next == 0 || next >= end) {
                reached = Uid.MAX;
                break;
            }
            UidBlock block = edit.mailboxes().block(command.mailbox(), next);
            if (block.has(wanted, new Uid(next))) {
                reached = next;
                chosen.add(next);
                found++;
            } else {
                reached = block.isEmpty() ? (next / UidBlock.UIDS + 1) * UidBlock.UIDS - 1 : next;
            }
        }
        return chosen.build();
    }

    /** The next UIDs, whether or not the mailbox still holds them. */
    private UidSet chooseNamed() {
        UidSet chosen = command.uids().within(reached + 1, Uid.MAX).first(MOST_CHANGED);
        reached = chosen.isEmpty() ? Uid.MAX : chosen.last();
        return chosen;
    }

    /** Reads each message once, also when an old and a new UID name it: the first change would outdate the second row. */
    private List<Named> read(UidSet uids) {
        Map<EmailId, Named> found = new LinkedHashMap<>();
        edit.messages().emails(command.mailbox(), uids, (uid, email) -> {
            found.putIfAbsent(email.id(), new Named(uid, email));
            return true;
        });
        if (found.size() != uids.size() && !copiesRemoved) {
            throw new IllegalStateException("of the UIDs " + uids + " of mailbox " + command.mailbox() + " only "
                    + found.size() + " have a message: the store is damaged");
        }
        return List.copyOf(found.values());
    }

    private void change(Uid uid, StoredEmail email) {
        count++;
        switch (command.change()) {
            case Change.SetFlags flags -> setFlags(uid, email, flags);
            case Change.CopyTo(MailboxId target) -> copy(uid, email, target);
            case Change.MoveTo(MailboxId target) -> move(uid, email, target);
            case Change.Expunge _ -> edit.emails().remove(email, command.mailbox());
        }
    }

    private void setFlags(Uid uid, StoredEmail email, Change.SetFlags change) {
        if (change.unchangedSince()
                .filter(email.modSeq(command.mailbox())::isAfter)
                .isPresent()) {
            modified.add(uid.value());
            count--;
            return;
        }
        SortedSet<String> before = email.flags(command.mailbox());
        edit.load().add(before.size());
        SortedSet<String> after = combined.computeIfAbsent(before, flags -> combine(flags, change));
        if (!after.equals(before)) {
            StoredEmail wanted = email.withKeywords(Flags.without(after, Flags.DELETED));
            Membership place = email.in(command.mailbox()).orElseThrow();
            boolean isDeleted = after.contains(Flags.DELETED);
            edit.emails()
                    .replace(
                            email,
                            isDeleted == place.isDeleted()
                                    ? wanted
                                    : wanted.with(command.mailbox(), place.withDeleted(isDeleted)));
        }
    }

    private SortedSet<String> combine(SortedSet<String> before, Change.SetFlags change) {
        SortedSet<String> after = combine(before, Flags.of(change.flags()), change.mode());
        if (!after.equals(before)) {
            Arrivals.requireAllowed(edit, after);
        }
        return after;
    }

    private void copy(Uid uid, StoredEmail email, MailboxId target) {
        copied.add(uid.value());
        boolean isInTooMany = email.mailboxes().size() >= StoredEmail.MOST_MAILBOXES && edit.isBounded();
        if (email.in(target).isPresent() || isInTooMany || email.mailboxes().isEmpty()) {
            made.add(twin(email, target).value());
        } else {
            Uid fresh = edit.mailboxes().nextUid(target);
            edit.emails().replace(email, email.with(target, place(fresh, email)));
            made.add(fresh.value());
        }
    }

    private void move(Uid uid, StoredEmail email, MailboxId target) {
        copied.add(uid.value());
        if (!target.equals(command.mailbox()) && email.in(target).isPresent()) {
            made.add(twin(email, target).value());
            edit.emails().remove(email, command.mailbox());
        } else {
            Uid fresh = edit.mailboxes().nextUid(target);
            Membership place = place(fresh, email);
            edit.emails().replace(email, email.without(command.mailbox()).with(target, place));
            made.add(fresh.value());
        }
    }

    private Membership place(Uid uid, StoredEmail email) {
        boolean isDeleted =
                email.in(command.mailbox()).map(Membership::isDeleted).orElse(false);
        return new Membership(uid, isDeleted, Position.NONE, edit.place().time());
    }

    /** A message of its own with the same bytes, for a mailbox that holds the message already or would be one too many, or because the message is destroyed. */
    private Uid twin(StoredEmail email, MailboxId target) {
        if (checksQuota) {
            edit.requireRoom(email.content().octets());
        }
        EmailId id = edit.nextEmail();
        BlobUses.retain(edit.writes(), email.content().blob(), edit.id(), id.value());
        byte[] summary = edit.writes().get(Table.SUMMARIES, Keys.email(edit.id(), email.id()));
        edit.writes().put(Table.SUMMARIES, Keys.email(edit.id(), id), summary == null ? new byte[0] : summary);
        Membership place = place(edit.mailboxes().nextUid(target), email);
        StoredEmail twin = new StoredEmail(
                id,
                email.thread(),
                email.content(),
                email.keywords(),
                StoredEmail.Changes.NONE,
                new TreeMap<>(Map.of(target, place)));
        edit.emails().replace(null, twin);
        return place.uid();
    }

    static SortedSet<String> combine(SortedSet<String> present, SortedSet<String> given, FlagMode mode) {
        List<String> flags = new ArrayList<>(present);
        switch (mode) {
            case REPLACE -> {
                flags.removeIf(flag -> !given.contains(flag));
                flags.addAll(given);
            }
            case ADD -> flags.addAll(given);
            case REMOVE -> flags.removeIf(given::contains);
        }
        return Flags.of(flags);
    }
}
