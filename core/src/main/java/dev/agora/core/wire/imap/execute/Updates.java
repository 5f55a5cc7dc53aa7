package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.ChangeCursor;
import dev.agora.core.mail.MailboxChanges;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidNumbers;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.session.MailboxUpdate;
import dev.agora.core.session.MailboxView;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.command.SequenceSet;
import dev.agora.core.wire.imap.content.MessageContent;
import dev.agora.core.wire.imap.encode.FetchWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Tells a client what changed in its selected mailbox, in a valid order for its message numbers (RFC 9051 §7). Confined to its connection. */
final class Updates {
    private static final String SYSTEM_FLAGS = "\\Answered \\Flagged \\Deleted \\Seen \\Draft";
    /** Each new keyword repeats the whole list, so thousands would cost their square. A client sees further ones only at their messages. */
    private static final int MOST_KEYWORDS = 300;

    /** The memory that a keyword takes beside its letters. */
    private static final int KEYWORD_OCTETS = 80;

    /** Keywords need no room up to this, so ordinary mailboxes show theirs while the room is full. */
    private static final int FREE_OCTETS = 8 * 1024;

    private final Client client;
    private final SelectedMailbox mailbox;
    private final FetchWriter fetches;

    /** Messages that the client itself put there: it is told that they came, and no more. */
    private UidSet made = UidSet.EMPTY;

    /** New messages whose items the client wants and has not got yet (RFC 5465 §5.2). */
    private UidSet unfetched = UidSet.EMPTY;

    /** Messages whose flags the client was told without asking, since its last command ended. After NOTIFY they may cross its next one on the wire. */
    private UidSet toldFlags = UidSet.EMPTY;

    /** Messages whose flags changed while the client fetched content, or did not want to hear of that (RFC 5465 §5.1). */
    private UidSet withheld = UidSet.EMPTY;

    /** What {@link #toldModSeq} was before the first of those changes. */
    private long beforeWithheld;

    /** The highest MODSEQ of a message that the client was shown since its last HIGHESTMODSEQ. */
    private long shownModSeq;

    /** Keywords that the client was told of. */
    private final Set<String> keywords = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private final Allowance room;
    private int keywordOctets;

    Updates(Client client, SelectedMailbox mailbox) {
        this.client = client;
        this.room = client.transport.roomToKeep(client.account());
        this.mailbox = mailbox;
        this.fetches = new FetchWriter(client.out);
    }

    /**
     * The options for reporting changes.
     *
     * @param mayExpunge whether numbers may change now (RFC 9051 §7.5.1)
     * @param withUid whether messages are named by UID too
     * @param withFlags whether flags are told that others changed
     */
    record Manner(boolean mayExpunge, boolean withUid, boolean withFlags) {}

    /** Reads what changed since the last time, and tells it. When a read fails, the next call goes on where this one stopped. */
    void tell(Manner manner) {
        MailboxView view = mailbox.view();
        boolean isComplete = false;
        while (!isComplete) {
            Turns.next();
            Optional<MailboxChanges> changes = client.mail.changes(
                    client.account(),
                    mailbox.id(),
                    new ChangeCursor(view.toldModSeq(), view.upTo()),
                    view.own(),
                    view.info().uidNext());
            if (changes.isEmpty()) {
                client.bye("The selected mailbox was deleted");
                return;
            }
            if (changes.get().info().uidValidity() != view.info().uidValidity()) {
                client.bye("The selected mailbox has a new UIDVALIDITY"); // RFC 9051 §2.3.1.1: never within a session.
                return;
            }
            // The rows stay in memory until the client has read them.
            try (Workspace rows = new Workspace(room)) {
                if (!rows.tryTake(octetsOfFlags(changes.get().changed()))) {
                    client.bye("[LIMIT] Too many sessions wait for too many keywords");
                    return;
                }
                if (!changes.get().arrived().isEmpty()) {
                    // This reads the store, so it comes before the view moves on.
                    mailbox.claimRecent(
                            changes.get().arrived(), changes.get().info().uidNext());
                }
                if (manner.withFlags) {
                    learn(changes.get().keywords());
                }
                beforeWithheld = toldModSeq();
                tell(view.update(changes.get(), manner.mayExpunge), manner);
            }
            tellArrived();
            isComplete = changes.get().isComplete() || client.connection.isClosing();
        }
        if (manner.withFlags && !withheld.isEmpty()) {
            mailbox.messages(withheld, row -> flags(row, flagItems(manner.withUid, false)));
            toldFlags = toldFlags.or(withheld);
            withheld = UidSet.EMPTY;
        }
        holdBack();
    }

    boolean owesFlags() {
        return !withheld.isEmpty();
    }

    /** The MODSEQ up to which the client knows each change. */
    private long toldModSeq() {
        return withheld.isEmpty() ? mailbox.view().toldModSeq().value() : beforeWithheld;
    }

    private static long octetsOfFlags(List<MessageRow> rows) {
        return rows.stream()
                .flatMap(row -> row.flags().stream())
                .mapToLong(flag -> KEYWORD_OCTETS + flag.length())
                .sum();
    }

    /** Whether the client was shown a MODSEQ from which it must not resynchronise, because it may lack an earlier change. */
    boolean hasShownTooMuch() {
        return shownModSeq > toldModSeq();
    }

    /** A client goes on from the highest MODSEQ that it saw, unless HIGHESTMODSEQ names a lower one (RFC 7162 §3.2, §6). */
    void holdBack() {
        if (hasShownTooMuch()) {
            tellHighestModSeq();
        }
    }

    void tellHighestModSeq() {
        client.out.untagged("OK " + highestModSeq() + "Highest position");
        shownModSeq = 0;
    }

    private void tell(MailboxUpdate update, Manner manner) {
        if (client.enabled.isQresync) {
            vanished("", update.expunged());
        } else {
            ToIntFunction<Uid> numbers =
                    UidNumbers.of(update.numbered(), update.expunged().size());
            update.expunged().descending().forEachRemaining((long uid) -> {
                Turns.next();
                client.out.untagged(numbers.applyAsInt(new Uid(uid)) + " EXPUNGE");
                client.drainWhenLarge();
            });
        }
        boolean hasFewerRecent = mailbox.forgetRecent(update.expunged());
        if (!update.arrived().isEmpty()) {
            client.out.untagged(mailbox.uids().size() + " EXISTS");
            recent();
            unfetched = unfetched.or(update.arrived().without(made));
            made = UidSet.EMPTY;
        } else if (hasFewerRecent) {
            recent(); // A client cannot count it down: it need not know which messages are recent.
        }
        UidSet changed = UidSet.of(
                update.changed().stream().mapToLong(row -> row.uid().value()).toArray());
        if (manner.withFlags) {
            for (MessageRow row : update.changed()) {
                Turns.next();
                flags(row, flagItems(manner.withUid, false));
                client.drainWhenLarge();
            }
            toldFlags = toldFlags.or(changed);
        }
        if (!manner.withFlags || !withheld.isEmpty()) {
            withheld = (manner.withFlags ? withheld.without(changed) : withheld.or(changed)).without(update.expunged());
        }
    }

    void endCommand() {
        toldFlags = UidSet.EMPTY;
    }

    UidSet toldFlags() {
        return toldFlags;
    }

    private void tellArrived() {
        List<FetchItem> items = new ArrayList<>(client.news.itemsOfArrivals());
        if (!items.isEmpty()) {
            // RFC 9051 §7.5.2, RFC 7162 §3.2.4.
            if ((client.out.isRev2() || client.enabled.isCondstore) && !items.contains(FetchItem.Simple.UID)) {
                items.addFirst(FetchItem.Simple.UID);
            }
            if (client.enabled.isCondstore && !items.contains(FetchItem.Simple.MODSEQ)) {
                items.add(FetchItem.Simple.MODSEQ);
            }
            MessageTelling telling = new MessageTelling(client, mailbox);
            MessageTelling.Plan plan = telling.plan(items);
            mailbox.withContents(unfetched.and(mailbox.uids()), message -> telling.tell(message, plan));
        }
        unfetched = UidSet.EMPTY;
    }

    void made(UidSet uids) {
        made = uids;
    }

    /** Tells how many messages are recent, where the client knows the flag. */
    void recent() {
        if (!client.out.isRev2()) {
            client.out.untagged(mailbox.recent().size() + " RECENT");
        }
    }

    /** Tells which flags there are in a mailbox that was just selected. */
    void flagsInUse(Collection<String> known) {
        var _ = keep(known);
        tellFlagsInUse();
    }

    /** Tells of keywords that the client does not know yet, before it sees them at a message (RFC 9051 §7.3.5). */
    void learn(Collection<String> flags) {
        if (keep(flags)) {
            tellFlagsInUse();
        }
    }

    /** Keeps the new keywords among these flags, as far as there is room; false when it kept none. */
    private boolean keep(Collection<String> flags) {
        int before = keywords.size();
        for (String flag : flags) {
            boolean isWanted = !flag.startsWith("\\") && keywords.size() < MOST_KEYWORDS && !keywords.contains(flag);
            if (isWanted && takeRoom(KEYWORD_OCTETS + flag.length())) {
                keywords.add(flag);
            }
        }
        return keywords.size() > before;
    }

    private boolean takeRoom(int octets) {
        if (keywordOctets + octets > FREE_OCTETS && !room.take(octets)) {
            var _ = room.take(-octets);
            return false;
        }
        keywordOctets += octets;
        return true;
    }

    /** Gives the room back. */
    void close() {
        room.giveBack();
    }

    private void tellFlagsInUse() {
        String flags = keywords.isEmpty() ? SYSTEM_FLAGS : SYSTEM_FLAGS + " " + String.join(" ", keywords);
        client.out.untagged("FLAGS (" + flags + ")");
        String kept = mailbox.view().isReadOnly() ? "" : flags + " \\*";
        client.out.untagged("OK [PERMANENTFLAGS (" + kept + ")] Flags that are kept");
    }

    /** Tells these items of a message, which need no more than its row. */
    void flags(MessageRow row, List<FetchItem> items) {
        var _ = fetch(row, items, Optional.empty());
    }

    /** Tells these items of a message; false when one was left out for its unknown encoding. */
    boolean fetch(MessageRow row, List<FetchItem> items, Optional<MessageContent> content) {
        if (items.contains(FetchItem.Simple.FLAGS)) {
            learn(row.flags());
        }
        if (items.contains(FetchItem.Simple.MODSEQ)) {
            shown(row.modSeq().value());
        }
        return fetches.fetch(mailbox.view().numberOf(row.uid()), row, mailbox.isRecent(row.uid()), items, content);
    }

    /** The client was told this MODSEQ of a message. */
    void shown(long modSeq) {
        shownModSeq = Math.max(shownModSeq, modSeq);
    }

    /** What a FETCH response about flags holds for this client; {@code silent} leaves the flags out (RFC 7162 §3.1.3). */
    List<FetchItem> flagItems(boolean withUid, boolean silent) {
        List<FetchItem> items = new ArrayList<>();
        // RFC 7162 §3.1, RFC 9051 §7.5.2.
        if (withUid || client.enabled.isCondstore || client.out.isRev2()) {
            items.add(FetchItem.Simple.UID);
        }
        if (!silent) {
            items.add(FetchItem.Simple.FLAGS);
        }
        if (client.enabled.isCondstore) {
            items.add(FetchItem.Simple.MODSEQ);
        }
        return items;
    }

    /** Tells which of the UIDs left the mailbox after a position; those that the client still numbers are told later, in their turn. */
    void vanishedSince(SequenceSet named, Position since) {
        UidSet gone = client.mail
                .gone(client.account(), mailbox.id(), since, mailbox.view().upTo())
                .without(mailbox.uids());
        // RFC 7162 §3.2.6: * reaches to the last UID that was given out.
        vanished("(EARLIER) ", named.resolve(mailbox.info().uidNext() - 1).ofUids(gone));
    }

    private void vanished(String earlier, UidSet uids) {
        if (!uids.isEmpty()) {
            client.out.raw("* VANISHED " + earlier).set(uids).end();
        }
    }

    /** The response code with the mailbox's MODSEQ as far as the client was told (RFC 7162 §3.2.7); empty for a client that does not know it. */
    String highestModSeq() {
        return client.enabled.isCondstore ? "[HIGHESTMODSEQ " + modSeq() + "] " : "";
    }

    /** RFC 7162 §7: a MODSEQ is at least 1. */
    long modSeq() {
        return Math.max(1, toldModSeq());
    }
}
