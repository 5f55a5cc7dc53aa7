package dev.agora.core.store.row;

import com.google.protobuf.ByteString;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.wireformat.store.EmailRow;
import dev.agora.core.wireformat.store.MembershipRow;
import dev.agora.core.wireformat.store.ThreadRow;
import dev.agora.core.wireformat.store.ThreadShareRow;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** Bytes of the rows of messages and threads. Pure; safe for all threads. */
public final class EmailCodec {
    private EmailCodec() {}

    /** Bytes of a message's row. */
    public static byte[] encode(StoredEmail email) {
        EmailRow.Builder row = EmailRow.newBuilder()
                .setThread(email.thread().value())
                .setBlob(ByteString.copyFrom(email.content().blob().toByteArray()))
                .setHeader(ByteString.copyFrom(email.content().header()))
                .setOctets(email.content().octets())
                .setReceivedMillis(email.content().received().toEpochMilli())
                .addAllKeywords(email.keywords())
                .setArrived(email.changes().arrived().value())
                .setCreated(email.changes().created().value())
                .setChanged(email.changes().last().value())
                .setModseq(email.changes().keywords().value())
                .setGoneMillis(email.changes().goneMillis());
        email.mailboxes()
                .forEach((mailbox, place) -> row.addMailboxes(MembershipRow.newBuilder()
                        .setMailbox(mailbox.value())
                        .setUid((int) place.uid().value())
                        .setDeleted(place.isDeleted())
                        .setModseq(place.changed().value())
                        .setSavedMillis(place.saved().toEpochMilli())));
        return RowCodec.seal(row.build());
    }

    /** Reads a message's row. */
    public static StoredEmail email(EmailId id, byte[] bytes) {
        EmailRow row = RowCodec.open(EmailRow.parser(), bytes);
        SortedMap<MailboxId, Membership> mailboxes = new TreeMap<>();
        for (MembershipRow place : row.getMailboxesList()) {
            mailboxes.put(
                    new MailboxId(place.getMailbox()),
                    new Membership(
                            new Uid(place.getUid() & Uid.MAX),
                            place.getDeleted(),
                            new Position(place.getModseq()),
                            Instant.ofEpochMilli(place.getSavedMillis())));
        }
        return new StoredEmail(
                id,
                new ThreadId(row.getThread()),
                new StoredEmail.Content(
                        BlobId.of(row.getBlob().toByteArray()),
                        row.getHeader().toByteArray(),
                        row.getOctets(),
                        Instant.ofEpochMilli(row.getReceivedMillis())),
                Flags.ofRow(row.getKeywordsList()),
                new StoredEmail.Changes(
                        new Position(row.getArrived()),
                        new Position(row.getCreated()),
                        new Position(row.getChanged()),
                        new Position(row.getModseq()),
                        row.getGoneMillis()),
                mailboxes);
    }

    /** Bytes of a thread's row. */
    public static byte[] encode(StoredThread thread) {
        ThreadRow.Builder row = ThreadRow.newBuilder()
                .setCreated(thread.created().value())
                .setChanged(thread.last().value())
                .setEmails(thread.emails());
        thread.mailboxes()
                .forEach((mailbox, share) -> row.addMailboxes(ThreadShareRow.newBuilder()
                        .setMailbox(mailbox.value())
                        .setEmails(share.emails())
                        .setUnread(share.unread())));
        return RowCodec.seal(row.build());
    }

    /** Reads a thread's row. */
    public static StoredThread thread(ThreadId id, byte[] bytes) {
        ThreadRow row = RowCodec.open(ThreadRow.parser(), bytes);
        SortedMap<MailboxId, StoredThread.Share> mailboxes = new TreeMap<>();
        row.getMailboxesList()
                .forEach(share -> mailboxes.put(
                        new MailboxId(share.getMailbox()),
                        new StoredThread.Share(share.getEmails(), share.getUnread())));
        return new StoredThread(
                id, new Position(row.getCreated()), new Position(row.getChanged()), row.getEmails(), mailboxes);
    }
}
