package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.mail.index.FlagIndex;
import dev.agora.core.mail.index.IndexedMailbox;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Portions;
import dev.agora.core.runtime.Turns;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.session.MailboxView;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.SequenceSet;
import dev.agora.core.wire.imap.content.MessageContent;
import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A client's selected mailbox, with its recent messages, the saved search result, and the message read last. Confined
 * to its connection.
 */
final class SelectedMailbox implements FlagIndex.Reader {
    /** Messages that may share a read of their summaries, or of their bytes. */
    private static final int PORTION = 64;

    /** Long keywords take memory that nobody counts, so each so many take the place of a message in its portion. */
    private static final int FLAGS_AS_A_MESSAGE = 8;

    private final Client client;
    private final MailboxView view;
    private final Updates updates;

    /** Those of the numbered messages that are {@code \Recent} to this session (RFC 3501 §2.3.2). */
    private UidSet recent = UidSet.EMPTY;

    /** Whether this session may have been the first to be told of some messages. */
    private boolean hasClaimed;

    private UidSet saved = UidSet.EMPTY;

    /** How many messages the client numbered when it sent the present command. */
    private int knownCount;

    /** Clients fetch a large message in pieces; it is taken apart once. Forgotten when memory runs short, for there may be many clients. */
    private SoftReference<LastRead> lastRead = new SoftReference<>(null);

    private record LastRead(Uid uid, MessageContent content) {}

    SelectedMailbox(Client client, MailboxView view) {
        this.client = client;
        this.view = view;
        this.updates = new Updates(client, this);
        claimRecent(uids(), info().uidNext());
        announce();
    }

    MailboxView view() {
        return view;
    }

    Updates updates() {
        return updates;
    }

    MailboxInfo info() {
        return view.info();
    }

    MailboxId id() {
        return view.info().id();
    }

    /** The messages that the client numbers. */
    UidSet uids() {
        return view.uids();
    }

    /** What the node remembers of it, for the present command. */
    IndexedMailbox indexes() {
        return client.services
                .indexes()
                .of(
                        () -> new MailboxIndexes.Mailbox(
                                client.mail.epoch(), client.account(), id(), info().uidValidity()),
                        uids().size(),
                        client.workspace());
    }

    /** The message numbers of UIDs, as a set of the same kind. */
    UidSet numbers(UidSet uids) {
        UidSet all = uids();
        if (uids.size() == all.size()) {
            return UidSet.range(1, all.size());
        }
        UidSet.Builder numbers = new UidSet.Builder();
        uids.iterator().forEachRemaining((long uid) -> numbers.add(view.numberOf(new Uid(uid))));
        return numbers.build();
    }

    /** Those that were still there at a position, whether or not the client was told of the others. */
    UidSet presentAt(Position position) {
        return view.present().without(client.mail.gone(client.account(), id(), view.upTo(), position));
    }

    /** Those that are still there now. */
    UidSet present() {
        return presentAt(new Position(Long.MAX_VALUE));
    }

    /** Those of {@code among} that have a system flag. */
    UidSet withFlag(UidSet among, String flag) {
        return client.mail
                .withFlag(client.account(), id(), flag, among.first(), among.last())
                .and(among);
    }

    /** Those of {@code among} that have a keyword; empty when reading them is cheaper, or an index finds no room. */
    Optional<UidSet> withKeyword(UidSet among, String keyword) {
        IndexedMailbox indexes = indexes();
        if (!indexes.isWorthAnIndex(among)) {
            return Optional.empty();
        }
        UidSet.Builder found = new UidSet.Builder();
        boolean hadRoom = indexes.flags(uids(), view.upTo(), false, this, (uid, flags, _) -> {
            if (FlagIndex.has(flags, keyword)) {
                found.add(uid.value());
            }
        });
        return hadRoom ? Optional.of(found.build().and(among)) : Optional.empty();
    }

    @Override
    public UidSet changedAmong(UidSet some, Position since) {
        return since.isAfter(Position.NONE) ? client.mail.changedAmong(client.account(), id(), some, since) : some;
    }

    @Override
    public void flags(UidSet some, FlagIndex.Visitor visitor) {
        messages(
                some,
                row -> visitor.visit(
                        row.uid(), String.join(" ", row.flags()), row.modSeq().value()));
    }

    /** Those of {@code some} that were received within a range; empty when reading them is cheaper. */
    Optional<UidSet> receivedAmong(UidSet some, TimeRange range) {
        return client.mail.receivedAmong(client.account(), id(), some, range);
    }

    /** Those of {@code among} that a search of the account found. */
    UidSet withEmails(UidSet among, FoundEmails emails) {
        // A scan costs the whole range of the UIDs, however few of them are wanted.
        UidSet range = uids().within(among.first(), among.last());
        return client.mail.withEmails(client.account(), id(), range, emails).and(among);
    }

    UidSet inThread(ThreadId thread) {
        return client.mail.inThread(client.account(), id(), thread);
    }

    /** Whether a command must not change it, which is answered then. */
    boolean refusesChange(String tag) {
        if (view.isReadOnly()) {
            client.out.tagged(tag, "NO [CANNOT] The mailbox was opened by EXAMINE: read only");
        }
        return view.isReadOnly();
    }

    /** The highest MODSEQ of these messages; empty when there are none. */
    OptionalLong highestModSeq(UidSet uids) {
        long[] highest = {0};
        messages(uids, row -> highest[0] = Math.max(highest[0], row.modSeq().value()));
        return uids.isEmpty() ? OptionalLong.empty() : OptionalLong.of(highest[0]);
    }

    /** The messages that a set of UIDs names, as far as the client numbers them. */
    UidSet namedByUid(MessageSet set) {
        return switch (set) {
            case MessageSet.Saved _ -> saved.and(uids());
            case MessageSet.Named(SequenceSet given) -> given.ofUids(uids());
        };
    }

    /** Whether a set of UIDs may name messages that this session has not heard of yet: it has {@code *}, goes beyond the last one, or names none. */
    boolean mayLackSomeOf(MessageSet set) {
        return (set instanceof MessageSet.Named(SequenceSet given)
                        && (given.hasLargest() || given.exceeds(uids().last())))
                || namedByUid(set).isEmpty();
    }

    /** Whether a set of UIDs has {@code *}, and no number beyond the last UID that this session knows. {@code 1:*} always does. */
    boolean endsAtLastKnown(MessageSet set) {
        return set instanceof MessageSet.Named(SequenceSet given)
                && given.hasLargest()
                && !given.exceeds(Math.max(1, uids().last()));
    }

    /** The messages that a command names; empty when it was answered: a number that no message has is a mistake of the client (RFC 9051 §9 seq-number), a UID is not. */
    Optional<UidSet> named(String tag, MessageSet set, boolean uid) {
        return named(tag, set, uid, uids());
    }

    /** The same for a change. There {@code *} is the last number that the client knew: who deletes {@code 1:*} does not mean mail that came meanwhile. */
    Optional<UidSet> named(ImapCommand.Changing command) {
        boolean namesLast = !command.uid()
                && command.set() instanceof MessageSet.Named(SequenceSet numbers)
                && numbers.hasLargest();
        return named(command.tag(), command.set(), command.uid(), namesLast ? uids().first(knownCount) : uids());
    }

    private Optional<UidSet> named(String tag, MessageSet set, boolean uid, UidSet numbered) {
        if (uid || !(set instanceof MessageSet.Named(SequenceSet numbers))) {
            return Optional.of(namedByUid(set));
        }
        if (numbers.exceeds(numbered.size())) {
            client.bad(tag, "No such message number");
            return Optional.empty();
        }
        return Optional.of(numbers.ofNumbers(numbered));
    }

    /** To be called before a command tells of new messages. */
    void beginCommand() {
        knownCount = uids().size();
    }

    /** The result of the last search that was to be kept. */
    UidSet saved() {
        return saved;
    }

    void save(UidSet found) {
        saved = found;
    }

    /** Visits messages in ascending order, while the client is there. */
    void messages(UidSet uids, Consumer<MessageRow> visitor) {
        client.mail.messages(client.account(), id(), uids, row -> {
            visitor.accept(row);
            client.drainWhenLarge();
            return !client.connection.isClosing();
        });
    }

    /** The same for a visitor that may ask for their summaries and bytes. */
    void withContents(UidSet uids, Consumer<LazyMessage> visitor) {
        Portions<MessageRow> portions = new Portions<>(PORTION, rows -> {
            for (LazyMessage message : LazyMessage.of(client.mail, client.account(), rows)) {
                if (client.connection.isClosing()) {
                    return false;
                }
                Turns.next();
                visitor.accept(message);
                client.drainWhenLarge();
            }
            return true;
        });
        client.mail.messages(
                client.account(),
                id(),
                uids,
                row -> portions.add(row, 1 + row.flags().size() / FLAGS_AS_A_MESSAGE));
        portions.flush();
    }

    /**
     * Makes those of the new messages recent that nobody was told of yet: to this session, and to no other one unless this one only reads. Rev2 knows no
     * such flag.
     *
     * @param next the mailbox's next UID, which is above them all
     */
    void claimRecent(UidSet arrived, long next) {
        if (client.out.isRev2()) {
            hasClaimed = true;
        } else {
            long first = view.isReadOnly()
                    ? client.mail.firstRecent(client.account(), id())
                    : client.mail.claimRecent(client.account(), id(), next);
            if (first < next) {
                recent = recent.or(arrived.within(first, next - 1));
                hasClaimed = true;
            }
        }
    }

    /** Takes note of messages that the client numbers no more, and returns whether one of them was recent. */
    boolean forgetRecent(UidSet expunged) {
        boolean wasRecent = !recent.and(expunged).isEmpty();
        if (wasRecent) {
            recent = recent.without(expunged);
        }
        return wasRecent;
    }

    boolean isRecent(Uid uid) {
        return recent.contains(uid);
    }

    UidSet recent() {
        return recent;
    }

    /** The content of a message, if it is the one that was read last. */
    Optional<MessageContent> readBefore(Uid uid) {
        LastRead last = lastRead.get();
        return last != null && last.uid.equals(uid) ? Optional.of(last.content) : Optional.empty();
    }

    /** Takes note of what was read, and returns it. */
    MessageContent read(Uid uid, MessageContent content) {
        lastRead = new SoftReference<>(new LastRead(uid, content));
        return content;
    }

    /** The client will say nothing for long. */
    void forgetContent() {
        lastRead.clear();
    }

    /** Lets the other nodes know which messages this session was told of: when it selects the mailbox, and when it leaves. */
    void announce() {
        if (!view.isReadOnly() && hasClaimed) {
            client.mail.announced(client.account(), id(), info().uidNext());
        }
    }
}
