package dev.agora.core.store.row;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.wireformat.store.AccountRow;
import dev.agora.core.wireformat.store.MailboxRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Bytes of stored and sent records: one version byte, then Protocol Buffers. */
public final class RowCodec {
    /** Version of rows, entries and results. */
    public static final byte VERSION = 2;

    private static final ChangeType[] TYPES = ChangeType.values();

    /** Types that every account's row has a state of. */
    private static final int OLDEST_TYPES = 4;

    private RowCodec() {}

    /** A record behind its version byte. */
    public static byte[] seal(MessageLite message) {
        byte[] bytes = new byte[1 + message.getSerializedSize()];
        bytes[0] = VERSION;
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes, 1, bytes.length - 1));
        } catch (IOException impossible) {
            throw new UncheckedIOException("a record fits into an array of its size", impossible);
        }
        return bytes;
    }

    /** Reads a record. @throws StoreFormatException when it is truncated, damaged or of another version */
    public static <T> T open(Parser<T> parser, byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != VERSION) {
            throw new StoreFormatException("a record of " + bytes.length + " bytes has version "
                    + (bytes.length == 0 ? "none" : Byte.toString(bytes[0])) + ", this node reads " + VERSION
                    + ": update this node, or rebuild its data directory from the other nodes");
        }
        try {
            return parser.parseFrom(bytes, 1, bytes.length - 1);
        } catch (InvalidProtocolBufferException damaged) {
            throw new StoreFormatException("a record of " + bytes.length + " bytes is damaged (" + damaged.getMessage()
                    + "): rebuild this node's data directory from the other nodes");
        }
    }

    /** Bytes of an account. */
    public static byte[] encode(StoredAccount account) {
        String first = account.addresses().first();
        AccountRow.Builder row = AccountRow.newBuilder()
                .setAddress(account.address())
                .addAllAliases(account.aliases())
                .setFirstAddress(first.equals(account.address()) ? "" : first)
                .setPasswordHash(account.passwordHash())
                .setPosition(account.position().value())
                .setLastMailbox(account.counters().mailbox())
                .setLastEmail(account.counters().email())
                .setLastUidValidity((int) account.counters().uidValidity())
                .setMailboxes(account.counters().mailboxes())
                .setOctets(account.storage().octets())
                .setQuota(account.storage().quota());
        SortedMap<ChangeType, Position> states =
                new TreeMap<>(account.positions().states());
        int written =
                Math.max(OLDEST_TYPES, states.isEmpty() ? 0 : states.lastKey().ordinal() + 1);
        for (ChangeType type : Arrays.copyOf(TYPES, written)) {
            row.addStates(states.getOrDefault(type, Position.NONE).value());
        }
        return seal(row.build());
    }

    /** Reads an account. */
    public static StoredAccount account(AccountId id, byte[] bytes) {
        AccountRow row = open(AccountRow.parser(), bytes);
        Map<ChangeType, Position> states = new EnumMap<>(ChangeType.class);
        for (int type = 0; type < Math.min(TYPES.length, row.getStatesCount()); type++) {
            if (row.getStates(type) > 0) {
                states.put(TYPES[type], new Position(row.getStates(type)));
            }
        }
        return new StoredAccount(
                id,
                new StoredAccount.Addresses(
                        row.getAddress(),
                        row.getAliasesList(),
                        row.getFirstAddress().isEmpty() ? row.getAddress() : row.getFirstAddress()),
                row.getPasswordHash(),
                new StoredAccount.Positions(new Position(row.getPosition()), states),
                new StoredAccount.Counters(
                        row.getLastMailbox(),
                        row.getLastEmail(),
                        row.getLastUidValidity() & Uid.MAX,
                        row.getMailboxes()),
                new StoredAccount.Storage(row.getOctets(), row.getQuota()));
    }

    /** Bytes of a mailbox. */
    public static byte[] encode(StoredMailbox mailbox) {
        StoredMailbox.Totals totals = mailbox.totals();
        return seal(MailboxRow.newBuilder()
                .setParent(mailbox.parent().map(MailboxId::value).orElse(0L))
                .setName(mailbox.name())
                .setRole(mailbox.role())
                .setSortOrder(mailbox.sortOrder())
                .setSubscribed(mailbox.isSubscribed())
                .setUidValidity((int) mailbox.uids().validity())
                .setUidNext(mailbox.uids().next())
                .setFirstRecent(mailbox.uids().firstRecent())
                .setCreated(mailbox.changes().created().value())
                .setChanged(mailbox.changes().last().value())
                .setHighestModseq(mailbox.changes().messages().value())
                .setOwnChanged(
                        mailbox.changes().own().equals(mailbox.changes().last())
                                ? 0
                                : mailbox.changes().own().value())
                .setMessages(totals.messages())
                .setUnseen(totals.unseen())
                .setDeleted(totals.deleted())
                .setOctets(totals.octets())
                .setUnread(totals.unread())
                .setThreads(totals.threads())
                .setUnreadThreads(totals.unreadThreads())
                .addAllKeywords(mailbox.keywords())
                .build());
    }

    /** Reads a mailbox. */
    public static StoredMailbox mailbox(MailboxId id, byte[] bytes) {
        return mailbox(id, open(MailboxRow.parser(), bytes));
    }

    /** Reads a mailbox's row without its keywords, which may take a hundred times the memory of the rest. */
    public static StoredMailbox listedMailbox(MailboxId id, byte[] bytes) {
        return mailbox(
                id, open(MailboxRow.parser(), bytes).toBuilder().clearKeywords().build());
    }

    private static StoredMailbox mailbox(MailboxId id, MailboxRow row) {
        return new StoredMailbox(
                id,
                MailboxId.ofStored(row.getParent()),
                row.getName(),
                row.getRole(),
                row.getSortOrder(),
                row.getSubscribed(),
                new StoredMailbox.Uids(row.getUidValidity() & Uid.MAX, row.getUidNext(), row.getFirstRecent()),
                new StoredMailbox.Changes(
                        new Position(row.getCreated()),
                        new Position(row.getChanged()),
                        new Position(row.getHighestModseq()),
                        new Position(row.getOwnChanged() == 0 ? row.getChanged() : row.getOwnChanged())),
                new StoredMailbox.Totals(
                        row.getMessages(),
                        row.getUnseen(),
                        row.getDeleted(),
                        row.getOctets(),
                        row.getUnread(),
                        row.getThreads(),
                        row.getUnreadThreads()),
                Flags.ofRow(row.getKeywordsList()));
    }
}
