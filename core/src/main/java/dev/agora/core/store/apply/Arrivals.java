package dev.agora.core.store.apply;

import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.Appended;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Stores new messages. */
final class Arrivals {
    private Arrivals() {}

    static OperationResult append(AccountEdit edit, Command.Append command) {
        long before = edit.account().storage().octets();
        // What leaves makes room for what comes.
        command.replaced().ifPresent(replaced -> remove(edit, replaced));
        UidSet.Builder uids = new UidSet.Builder();
        long octets = 0;
        for (Command.Append.Arrival arrival : command.messages()) {
            requireAllowed(edit, arrival.flags());
            if (arrival.fingerprint().length > 0) {
                if (edit.reads().isRemembered(arrival.fingerprint())) {
                    throw new Refusal(Reason.EXISTS, "the message was stored before");
                }
                long now = edit.place().now();
                Remembered.DELIVERIES.put(edit.writes(), arrival.fingerprint(), Keys.number(now), now);
            } else {
                octets += arrival.message().body().octets(); // An import brings back what was there before.
            }
        }
        boolean grows = edit.account().storage().octets() + octets > before;
        if (grows || !edit.hasFormat(LogFormats.QUOTA_ON_GROWTH)) {
            edit.requireRoom(octets);
        }
        MailboxId first = command.mailboxes().getFirst();
        for (Command.Append.Arrival arrival : command.messages()) {
            if (arrival.fingerprint().length == 0) {
                requireLight(edit, command);
                Uploads.imported(
                        edit.writes(), edit.id(), arrival.message().body().blob());
            }
            StoredEmail.Content content = new StoredEmail.Content(
                    arrival.message().body().blob(),
                    arrival.header(),
                    arrival.header().length + arrival.message().body().octets(),
                    arrival.received());
            StoredEmail email = add(edit, command.mailboxes(), arrival.message(), content, Flags.of(arrival.flags()));
            uids.add(email.in(first).orElseThrow().uid().value());
            if (arrival.fingerprint().length == 0) {
                edit.requireRoomForRows();
            }
        }
        StoredMailbox mailbox = edit.mailboxes().require(first);
        return new Appended(mailbox.uids().validity(), uids.build());
    }

    /** Bounds what a client appends. An import is not bounded: it must bring back all that was there. */
    private static void requireLight(AccountEdit edit, Command.Append command) {
        requireFew(edit, command.mailboxes().size());
        if (edit.isFull()) {
            throw new Refusal(Reason.TOO_LARGE, "these messages are too much work together: append fewer at once");
        }
    }

    /** Refuses to put a message into so many mailboxes, if they are too many. */
    static void requireFew(AccountEdit edit, int mailboxes) {
        if (mailboxes > StoredEmail.MOST_MAILBOXES && edit.isBounded()) {
            throw new Refusal(Reason.TOO_LARGE, "a message is in at most " + StoredEmail.MOST_MAILBOXES + " mailboxes");
        }
    }

    private static void remove(AccountEdit edit, Command.Append.Replaced replaced) {
        StoredEmail email = edit.messages()
                .present(replaced.mailbox(), replaced.uid())
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "the message to be replaced is gone"));
        edit.emails().remove(email, replaced.mailbox());
    }

    /** Stores a new message in mailboxes; {@code \Deleted} among its flags holds in each. */
    static StoredEmail add(
            AccountEdit edit,
            List<MailboxId> mailboxes,
            NewMessage message,
            StoredEmail.Content content,
            SortedSet<String> flags) {
        EmailId id = edit.nextEmail();
        ThreadId thread = edit.threads().find(id, message.threadKeys());
        BlobUses.store(edit.writes(), message.body(), edit.id(), id.value());
        edit.writes().put(Table.SUMMARIES, Keys.email(edit.id(), id), message.summary());
        SortedMap<MailboxId, Membership> places = new TreeMap<>();
        for (MailboxId mailbox : mailboxes) {
            places.put(
                    mailbox,
                    new Membership(
                            edit.mailboxes().nextUid(mailbox),
                            flags.contains(Flags.DELETED),
                            Position.NONE,
                            edit.place().time()));
        }
        SortedSet<String> keywords = Flags.without(flags, Flags.DELETED);
        return edit.emails()
                .replace(null, new StoredEmail(id, thread, content, keywords, StoredEmail.Changes.NONE, places));
    }

    static void requireAllowed(AccountEdit edit, Collection<String> flags) {
        boolean areAllowed = Flags.areAllowed(flags)
                || (flags.size() == Flags.MAX_FLAGS + 1
                        && edit.hasFormat(LogFormats.FINAL_REMOVALS)
                        && Flags.areAllowed(Flags.without(Flags.of(flags), Flags.DELETED)));
        if (!areAllowed) {
            String named =
                    edit.hasFormat(LogFormats.BOUNDED_ROWS) ? "these " + flags.size() + " flags" : "flags " + flags;
            throw new Refusal(
                    Reason.INVALID,
                    named + " are not allowed: at most " + Flags.MAX_FLAGS
                            + " system flags of RFC 9051 and keywords that are atoms");
        }
    }
}
