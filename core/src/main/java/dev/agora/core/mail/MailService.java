package dev.agora.core.mail;

import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Metadata;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.search.FoundEmails;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Mailboxes and messages of the accounts. Reads are answered by this node's replica; writes go to the leader and return when this node has
 * applied them, within a bounded time. All methods may block: call them on a virtual thread. Safe for all threads. Names are UTF-8, INBOX
 * without regard to case.
 */
public interface MailService {
    /** Separates the levels of a mailbox name. */
    char SEPARATOR = '/';

    /** Waits, for a bounded time, until this node shows what the cluster had acknowledged. Reads do not wait by themselves. */
    Freshness catchUp();

    /** The position of the account's last change that this node shows. */
    Position position(AccountId account);

    /** The epoch of the cluster. A new one begins when it goes on from one replica, and may lack changes that were read before. */
    long epoch();

    /** After which position a client is told of changes: the one that it names, or {@link Position#NONE} when a new epoch may have lost that. */
    Position resumeFrom(Position named);

    /** All mailboxes in ascending order of name, INBOX first. */
    List<MailboxInfo> mailboxes(AccountId account);

    /** The same, and when metadata last changed: for whoever was told of a change. */
    Overview overview(AccountId account);

    /** One mailbox by name. */
    Optional<MailboxInfo> mailbox(AccountId account, String name);

    /** Whether a mailbox is still there, under whatever name, and its UIDs still hold. */
    boolean exists(AccountId account, MailboxInfo mailbox);

    /** Whether a mailbox has others below it. */
    boolean hasChildren(AccountId account, MailboxId mailbox);

    /** Subscribed names, of mailboxes that exist or not (RFC 9051 §6.3.7), ascending. Those without a mailbox go to {@code kept} first, to be counted: the read may wait with them. */
    List<String> subscriptions(AccountId account, Consumer<String> kept);

    /** What the account's messages take, and may take. */
    StorageUse storage(AccountId account);

    /** A mailbox with the UIDs of its messages; empty when it was deleted. */
    Optional<MailboxContent> content(AccountId account, MailboxId mailbox);

    /**
     * The next portion of what changed in a mailbox; empty when it was deleted. Costs what changed, not what the mailbox holds.
     *
     * @param known positions, ascending, whose changes of flags the caller knows: they are left out
     * @param uidNext the first UID that the caller knows nothing of
     */
    Optional<MailboxChanges> changes(
            AccountId account, MailboxId mailbox, ChangeCursor cursor, List<PositionRange> known, long uidNext);

    /**
     * Visits messages in ascending order of UID until the visitor returns false. Those that left the mailbox lately are still to be had, for a session that
     * numbers them. The visitor may block.
     */
    void messages(AccountId account, MailboxId mailbox, UidSet uids, Predicate<MessageRow> visitor);

    /** Those of {@code uids} whose messages have ids that pass; quick, for no message is read. */
    UidSet withEmails(AccountId account, MailboxId mailbox, UidSet uids, FoundEmails emails);

    /** The messages of a thread that are in a mailbox. Reads each message of the thread. */
    UidSet inThread(AccountId account, MailboxId mailbox, ThreadId thread);

    /** Those of {@code uids} whose messages changed after a position, and perhaps more. Costs what changed, not what the mailbox holds. */
    UidSet changedAmong(AccountId account, MailboxId mailbox, UidSet uids, Position since);

    /** Those of {@code uids} that are still there and were received within a range. Costs what the mailbox has in that range; empty when reading them is cheaper. */
    Optional<UidSet> receivedAmong(AccountId account, MailboxId mailbox, UidSet uids, TimeRange range);

    /** The UIDs from {@code first} to {@code last} whose messages have a system flag, such as {@code \Seen}. */
    UidSet withFlag(AccountId account, MailboxId mailbox, String flag, long first, long last);

    /** The first UID of a mailbox that no session was told of yet: from there on messages are recent (RFC 3501 §2.3.2). */
    long firstRecent(AccountId account, MailboxId mailbox);

    /** The same, and from now on messages below {@code next} are recent to no other session of this node. */
    long claimRecent(AccountId account, MailboxId mailbox, long next);

    /**
     * Tells the other nodes that a session was told of all messages below {@code uid}. Returns at once; when the word is lost, messages are recent once
     * more.
     */
    void announced(AccountId account, MailboxId mailbox, long uid);

    /** UIDs that left a mailbox after the position {@code since}, up to and with {@code upTo}. */
    UidSet gone(AccountId account, MailboxId mailbox, Position since, Position upTo);

    /** What lists show of messages, without their bytes, in their order; empty for one that is gone. */
    ReadAhead<MessageRow, Optional<EncodedSummary>> summaries(AccountId account, List<MessageRow> messages);

    /** The bytes of messages, in their order; those of a large one are not loaded. Waits a while when they are fetched from another node. */
    ReadAhead<MessageRow, MessageRead> bytes(List<MessageRow> messages);

    /** An empty spool, to be filled with a message for {@link #append} and closed afterwards in any case. */
    Spool spool();

    /** Creates a mailbox and the levels above it; a trailing separator is ignored. {@code role} is its special use, as in {@link MailboxInfo}. */
    WriteResult<MailboxInfo> create(AccountId account, String name, Optional<String> role);

    /** Deletes a mailbox with its messages; INBOX and one with children are FORBIDDEN. */
    WriteResult<MailboxInfo> delete(AccountId account, String name);

    /** Renames a mailbox with those below it; INBOX gives its messages to the new one and stays, empty (RFC 9051 §6.3.6). */
    WriteResult<MailboxInfo> rename(AccountId account, String from, String to);

    /** Subscribes or unsubscribes a name. */
    WriteResult<String> subscribe(AccountId account, String name, boolean subscribed);

    /** What clients attached to an account and its mailboxes, as this node shows it now. */
    List<Metadata> metadata(AccountId account);

    /** Sets entries of a mailbox, or of the account without one, by their names; all or none. One without a value is removed. */
    WriteResult<Integer> setMetadata(
            AccountId account, Optional<MailboxId> mailbox, Map<String, Optional<byte[]>> entries);

    /** Appends messages, all or none; may take as long as a large one needs on its way to the other nodes. */
    WriteResult<AppendedUids> append(AccountId account, MailboxId mailbox, List<NewMail> messages);

    /** Appends a message in the place of another one, which leaves its mailbox; NOT_FOUND when that is gone. */
    WriteResult<AppendedUids> replace(
            AccountId account, MailboxId source, Uid replaced, MailboxId mailbox, NewMail message);

    /** A message to append, with its flags and its internal date. The spool stays the caller's. */
    record NewMail(Spool message, Set<String> flags, Instant internalDate) {
        /** Copies the set. */
        public NewMail {
            flags = Set.copyOf(flags);
        }
    }

    /**
     * Changes flags of the named messages; absent UIDs are passed over. Many are changed in steps, and others' changes come between them; that goes on by
     * itself when this node dies.
     *
     * @param unchangedSince position after which a message must not have changed; empty for any
     */
    WriteResult<FlagsStored> store(
            AccountId account, MailboxId mailbox, UidSet uids, FlagChange change, Optional<Position> unchangedSince);

    /** Copies messages, also those that were expunged lately; many in steps. */
    WriteResult<CopiedUids> copy(AccountId account, MailboxId source, UidSet uids, MailboxId target);

    /** Moves messages; many in steps. */
    WriteResult<CopiedUids> move(AccountId account, MailboxId source, UidSet uids, MailboxId target);

    /** Removes those of the named messages that have {@code \Deleted}, many in steps; the value is how many. */
    WriteResult<Long> expunge(AccountId account, MailboxId mailbox, UidSet uids);
}
