package dev.agora.core.store.row;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * The key layout of every table. Numbers are big-endian with fixed width, so that byte order is number order; names are UTF-8 at the end.
 *
 * <pre>
 * META             name                                            applied: term 8, index 8 | format: 1 byte | counters: 8 | trim marks: a key | see the constants
 * META             "task ", name of a task                         TaskRow
 * META             "uploaded ", account as text                    octets 8 of its rows in UPLOADS
 * META             "uploads ", account 8, millis 8, sha-256 32     octets 8; its counted rows of UPLOADS, the oldest first
 * META             "uploads ", account 8                           millis 8; none of those rows is older
 * RUNS             first index 8                                   epoch 8, term 8, digest 8 or none
 * FLOORS           epoch 8                                         floor of its positions 8
 * ACCOUNTS         account 8                                       AccountRow
 * ADDRESSES        address, lower case                             account 8
 * MAILBOXES        account 8, mailbox 8                            MailboxRow
 * MAILBOX_NAMES    account 8, parent 8 (0 = top), name             mailbox 8
 * METADATA         account 8, mailbox 8 (0 = the account), name    MetadataRow
 * SUBSCRIPTIONS    account 8, full name                            empty; of names that no mailbox has
 * EMAILS           account 8, email 8                              EmailRow
 * SUMMARIES        account 8, email 8                              what lists show, as mime.Summary encodes it
 * UIDS             account 8, mailbox 8, uid 4                     email 8; never changes
 * UID_MAPS         account 8, mailbox 8, uid / 1024: 4             UidBlock
 * LISTS            account 8, mailbox 8 (0 = all), received 8 descending, email 8   thread 8; of messages without \Deleted
 * THREADS          account 8, thread 8                             ThreadRow
 * THREAD_PARTS     account 8, thread 8, 0, email 8 | 1, key 16     empty; of all messages until they are purged
 * THREAD_KEYS      account 8, key 16                               thread 8
 * CHANGES          account 8, type 1, position 8, object 8         created at 8, destroyed 1, [first seen at 8]; one row an object, where it changed last
 * CHANGES          account 8, type 1, 0 8, 0 8                     position 8 of the latest destroyed object whose row was removed
 * VANISHED         account 8, mailbox 8, position 8, uid 4         empty
 * VANISHED         account 8, mailbox 8, 0 8, 0 4                  position 8 of the latest row that was removed
 * BLOBS            sha-256 32                                      the bytes as they are
 * BLOB_USES        sha-256 32, account 8, email 8 (0 = an upload)   empty | upload: millis 8
 * LARGE_BLOBS      sha-256 32                                      octets 8
 * UPLOADS          millis 8, account 8, sha-256 32                 octets 8, or empty when it is not counted; until they are purged
 * OBJECTS          account 8, kind 1, id 8 (0 = their number)      ObjectRow | number 8
 * JOBS             operation id 16                                 JobRow
 * JOB_PROGRESS     operation id 16                                 JobProgressRow | of a deleted account: place of the table 1, last key removed | of a mailbox: that key
 * DUE              millis 8, account 8, mailbox 8, uid 4           email 8; of messages that left a mailbox, until they are purged
 * SETTINGS         key                                             the bytes as they are | Coordinator: CoordinatorRow
 * BLOCKS           range in CIDR form                              BlockRecord
 * OPERATIONS       operation id 16                                 OperationRow
 * OPERATION_TIMES  millis 8, operation id 16                       empty
 * DELIVERIES       fingerprint 32                                  millis 8
 * DELIVERY_TIMES   millis 8, fingerprint 32                        empty
 * </pre>
 *
 * Rows are Protocol Buffers ({@code store.proto}) behind one version byte, see {@link RowCodec}.
 */
public final class Keys {
    /** Term and index of the last entry applied. */
    public static final byte[] APPLIED = text("applied");

    /** Format version of the store's rows. */
    public static final byte[] FORMAT = text("format");

    /** Log format version that a command switched on. */
    public static final byte[] LOG_FORMAT = text("log-format");

    /** Latest command time in milliseconds. */
    public static final byte[] CLOCK = text("clock");

    /** Epoch of the log that the last entries came from: 8 bytes. */
    public static final byte[] EPOCH = text("epoch");

    /** How many accounts were ever made. The id of the last one is this number plus the ids that were skipped before it. */
    public static final byte[] LAST_ACCOUNT = text("last-account");

    /** Where the last step of a long purge began. The next one begins there, and so does not go past all that was deleted before. */
    public static final byte[] PURGED_FROM = text("purged-from");

    /** The same for {@link Table#UPLOADS}. */
    public static final byte[] UPLOADS_PURGED_FROM = text("purged-uploads-from");

    /** New ids of accounts, mailboxes and messages are higher than this number; absent until a restore or a new epoch has set it. */
    public static final byte[] SKIPPED_IDS = text("skipped-ids");

    /** What each epoch may have lost; absent in the first one. */
    public static final byte[] LOST_POSITIONS = text("lost-positions");

    /** The highest id of a mailbox or message that a deleted account gave out; absent until an account is deleted. */
    public static final byte[] DELETED_ID = text("deleted-id");

    /** The same for UIDVALIDITY. */
    public static final byte[] DELETED_VALIDITY = text("deleted-validity");

    private static final String TASK = "task ";

    private Keys() {}

    /** UTF-8 of a text. */
    public static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** A number of 8 bytes. */
    public static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    /** Reads a number of 8 bytes. */
    public static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    /** A task that one node runs. */
    public static byte[] task(String name) {
        return text(TASK + name);
    }

    /** The octets of an account's uploads that are neither imported nor forgotten yet. */
    public static byte[] uploaded(AccountId account) {
        return text("uploaded " + account);
    }

    /** The octets that the rows of an account's messages take beyond the usual. */
    public static byte[] overhead(AccountId account) {
        return text("overhead " + account);
    }

    /** The prefix of an account's counted uploads, and the key of the time at which they begin. */
    public static byte[] uploads(AccountId account) {
        return join(text("uploads "), account(account));
    }

    /** The place of a time among them. */
    public static byte[] uploads(AccountId account, long millis) {
        return join(uploads(account), number(millis));
    }

    /** One of them. */
    public static byte[] uploads(AccountId account, long millis, BlobId blob) {
        return join(uploads(account, millis), blob(blob));
    }

    /** The name in a key that {@link #task} made. */
    public static String taskIn(byte[] key) {
        return new String(key, TASK.length(), key.length - TASK.length(), StandardCharsets.UTF_8);
    }

    /** An epoch, among the floors of positions. */
    public static byte[] floor(long epoch) {
        return number(epoch);
    }

    /** An account, and the prefix of all that belongs to it. */
    public static byte[] account(AccountId account) {
        return number(account.value());
    }

    /** A mailbox, and the prefix of what belongs to it. */
    public static byte[] mailbox(AccountId account, MailboxId mailbox) {
        return numbers(account.value(), mailbox.value());
    }

    /** The mailbox in a key of {@link Table#MAILBOXES}. */
    public static MailboxId mailboxOf(byte[] key) {
        return new MailboxId(ByteBuffer.wrap(key).getLong(Long.BYTES));
    }

    /** The name in a key that {@link #name} made. */
    public static String nameIn(byte[] key) {
        return new String(key, 2 * Long.BYTES, key.length - 2 * Long.BYTES, StandardCharsets.UTF_8);
    }

    /** The mailbox in such a key; 0 for none. */
    public static long numberAfterAccount(byte[] key) {
        return ByteBuffer.wrap(key).getLong(Long.BYTES);
    }

    /** A name below a mailbox, or at the top; of metadata a name that belongs to a mailbox, or to the account. */
    public static byte[] name(AccountId account, Optional<MailboxId> parent, String name) {
        return join(numbers(account.value(), parent.map(MailboxId::value).orElse(0L)), text(name));
    }

    /** The full name of a mailbox that need not exist. */
    public static byte[] subscription(AccountId account, String name) {
        return join(account(account), text(name));
    }

    /** The name in a key that {@link #subscription} made. */
    public static String subscribedIn(byte[] key) {
        return new String(key, Long.BYTES, key.length - Long.BYTES, StandardCharsets.UTF_8);
    }

    /** A message. */
    public static byte[] email(AccountId account, EmailId email) {
        return numbers(account.value(), email.value());
    }

    /** The message in a key that {@link #email} made. */
    public static EmailId emailOf(byte[] key) {
        return new EmailId(ByteBuffer.wrap(key).getLong(Long.BYTES));
    }

    /** A UID of a mailbox, or the number of a block of them. */
    public static byte[] uid(AccountId account, MailboxId mailbox, long uid) {
        return join(mailbox(account, mailbox), fourBytes(uid));
    }

    /** The number in a key that {@link #uid} made. */
    public static long uidOf(byte[] key) {
        return ByteBuffer.wrap(key).getInt(2 * Long.BYTES) & Uid.MAX;
    }

    /** A place in the list of a mailbox, or of all messages when there is none; the latest sorts first. */
    public static byte[] listed(AccountId account, Optional<MailboxId> mailbox, Instant received, EmailId email) {
        return numbers(
                account.value(),
                mailbox.map(MailboxId::value).orElse(0L),
                Long.MAX_VALUE - received.toEpochMilli(),
                email.value());
    }

    /** Where those of a list begin that were received before an instant. */
    public static byte[] listedBefore(AccountId account, Optional<MailboxId> mailbox, Instant instant) {
        return listed(account, mailbox, instant.minusNanos(1), new EmailId(1));
    }

    /** The message in a key that {@link #listed} made. */
    public static EmailId listedIn(byte[] key) {
        return new EmailId(ByteBuffer.wrap(key).getLong(3 * Long.BYTES));
    }

    /** The time of arrival in such a key, in milliseconds since 1970. */
    public static long listedMillis(byte[] key) {
        return Long.MAX_VALUE - ByteBuffer.wrap(key).getLong(2 * Long.BYTES);
    }

    /** A thread, and the prefix of its parts. */
    public static byte[] thread(AccountId account, ThreadId thread) {
        return numbers(account.value(), thread.value());
    }

    /** The thread that a part belongs to. */
    public static ThreadId threadOf(byte[] part) {
        return new ThreadId(numberAfterAccount(part));
    }

    /** A message as part of a thread. */
    public static byte[] threadEmail(AccountId account, ThreadId thread, EmailId email) {
        return join(thread(account, thread), oneByte(0), number(email.value()));
    }

    /** The message in a part that {@link #threadEmail} made. */
    public static EmailId threadEmailIn(byte[] part) {
        return new EmailId(ByteBuffer.wrap(part).getLong(2 * Long.BYTES + 1));
    }

    /** A thread key as part of a thread. */
    public static byte[] threadKeyPart(AccountId account, ThreadId thread, byte[] key) {
        return join(thread(account, thread), oneByte(1), key);
    }

    /** The thread key in a part that {@link #threadKeyPart} made; empty when the part is a message. */
    public static Optional<byte[]> threadKeyIn(byte[] part) {
        int begin = 2 * Long.BYTES + 1;
        return part[begin - 1] == 1 ? Optional.of(Arrays.copyOfRange(part, begin, part.length)) : Optional.empty();
    }

    /** A thread key in an account. */
    public static byte[] threadKey(AccountId account, byte[] key) {
        return join(account(account), key);
    }

    /** An object in the log of changes; {@link Position#NONE} and 0 for the first place of a type. */
    public static byte[] change(AccountId account, ChangeType type, Position position, long object) {
        return join(account(account), oneByte(type.ordinal()), numbers(position.value(), object));
    }

    /** The position in a key that {@link #change} made. */
    public static Position changedAt(byte[] key) {
        return new Position(ByteBuffer.wrap(key).getLong(Long.BYTES + 1));
    }

    /** The object in a key that {@link #change} made. */
    public static long changedObject(byte[] key) {
        return ByteBuffer.wrap(key).getLong(2 * Long.BYTES + 1);
    }

    /** A UID that left a mailbox. */
    public static byte[] vanished(AccountId account, MailboxId mailbox, Position position, long uid) {
        return join(numbers(account.value(), mailbox.value(), position.value()), fourBytes(uid));
    }

    /** The position in a key that {@link #vanished} made. */
    public static Position vanishedAt(byte[] key) {
        return new Position(ByteBuffer.wrap(key).getLong(2 * Long.BYTES));
    }

    /** The UID in a key that {@link #vanished} made. */
    public static long vanishedUid(byte[] key) {
        return ByteBuffer.wrap(key).getInt(3 * Long.BYTES) & Uid.MAX;
    }

    /** A use of a blob by a message, or by an upload for 0. */
    public static byte[] blobUse(BlobId blob, AccountId account, long email) {
        return join(blob(blob), numbers(account.value(), email));
    }

    /** All uses of a blob in an account. */
    public static byte[] blobUses(BlobId blob, AccountId account) {
        return join(blob(blob), account(account));
    }

    /** The message in a key that {@link #blobUse} made; 0 for an upload. */
    public static long usedBy(byte[] key) {
        return ByteBuffer.wrap(key).getLong(BlobId.BYTES + Long.BYTES);
    }

    /** Bytes that a client gave at a command time. */
    public static byte[] upload(long millis, AccountId account, BlobId blob) {
        return join(numbers(millis, account.value()), blob(blob));
    }

    /** A small object of an account; 0 for the number of those of its kind. */
    public static byte[] object(AccountId account, ObjectKind kind, long id) {
        return join(account(account), oneByte(kind.number()), number(id));
    }

    /** The id in a key that {@link #object} made. */
    public static long objectIn(byte[] key) {
        return ByteBuffer.wrap(key).getLong(Long.BYTES + 1);
    }

    /** A message that left a mailbox at a command time. */
    public static byte[] due(long millis, AccountId account, MailboxId mailbox, Uid uid) {
        return join(numbers(millis, account.value(), mailbox.value()), fourBytes(uid.value()));
    }

    /** Numbers of 8 bytes each. */
    public static byte[] numbers(long... numbers) {
        ByteBuffer key = ByteBuffer.allocate(numbers.length * Long.BYTES);
        for (long number : numbers) {
            key.putLong(number);
        }
        return key.array();
    }

    private static byte[] oneByte(int value) {
        return new byte[] {(byte) value};
    }

    private static byte[] fourBytes(long value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt((int) value).array();
    }

    private static byte[] join(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteBuffer key = ByteBuffer.allocate(length);
        for (byte[] part : parts) {
            key.put(part);
        }
        return key.array();
    }

    /** A blob. */
    public static byte[] blob(BlobId blob) {
        return blob.toByteArray();
    }

    /** An operation. */
    public static byte[] operation(OperationId id) {
        return numbers(id.high(), id.low());
    }

    /** The operation in a key that {@link #operation} made. */
    public static OperationId operationOf(byte[] key) {
        ByteBuffer bytes = ByteBuffer.wrap(key);
        return new OperationId(bytes.getLong(), bytes.getLong());
    }

    /** A key at a time; the time sorts first. */
    public static byte[] timed(long millis, byte[] key) {
        return join(number(millis), key);
    }

    /** The key in what {@link #timed} made. */
    public static byte[] timedKey(byte[] timed) {
        return Arrays.copyOfRange(timed, Long.BYTES, timed.length);
    }

    /** The first key after all that begin with {@code prefix}; of an empty one or one of 0xFF alone, a key after all that exist. */
    public static byte[] after(byte[] prefix) {
        for (int end = prefix.length; end > 0; end--) {
            if (prefix[end - 1] != (byte) 0xFF) {
                byte[] next = Arrays.copyOf(prefix, end);
                next[end - 1]++;
                return next;
            }
        }
        byte[] last = new byte[64];
        Arrays.fill(last, (byte) 0xFF);
        return last;
    }
}
