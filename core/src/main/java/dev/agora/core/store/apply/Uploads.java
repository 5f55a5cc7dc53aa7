package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.Reason;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Bytes that a client gave and no message names yet (RFC 8620 §6.1). Confined to the applying thread. */
final class Uploads {
    private Uploads() {}

    static OperationResult keep(WriteSet writes, Command.Upload command, long now) {
        StoredAccount account = new MailReads(writes)
                .account(command.account())
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no account " + command.account()));
        if (account.storage().refuses(command.content().octets())) {
            throw new Refusal(Reason.OVER_QUOTA, "the upload would exceed the account's quota");
        }
        BlobId blob = command.content().blob();
        byte[] use = Keys.blobUse(blob, account.id(), 0);
        byte[] before = writes.get(Table.BLOB_USES, use);
        if (before != null) {
            remove(writes, account.id(), Keys.upload(Keys.number(before), account.id(), blob));
        }
        boolean isCounted = new MailReads(writes).logFormat() >= LogFormats.BOUNDED_WORK;
        long octets = command.content().octets();
        if (isCounted) {
            Optional<String> problem =
                    account.storage().problemOfUpload(new MailReads(writes).uploaded(account.id()), octets);
            if (problem.isPresent()) {
                throw new Refusal(Reason.OVER_QUOTA, problem.get());
            }
            count(writes, account.id(), octets);
        }
        BlobUses.store(writes, command.content(), account.id(), 0);
        writes.put(Table.BLOB_USES, use, Keys.number(now));
        writes.put(Table.UPLOADS, Keys.upload(now, account.id(), blob), isCounted ? Keys.number(octets) : new byte[0]);
        return new OperationResult.Done();
    }

    /** Forgets uploads that came before {@code millis} or after {@code now}, at most {@code most}; whether there may be more. */
    static boolean forget(WriteSet writes, long millis, long now, int most) {
        List<byte[]> due = new ArrayList<>();
        new MailReads(writes).scanDue(Table.UPLOADS, millis, now, (key, empty) -> {
            due.add(key);
            return due.size() < most;
        });
        for (byte[] key : due) {
            ByteBuffer place = ByteBuffer.wrap(key).position(Long.BYTES);
            AccountId account = new AccountId(place.getLong());
            byte[] digest = new byte[BlobId.BYTES];
            place.get(digest);
            remove(writes, account, key);
            BlobUses.release(writes, BlobId.of(digest), account, 0);
        }
        return due.size() == most;
    }

    /** Notes that a blob became a message. If it was uploaded, the account's quota counts it from now on, in place of the uploads. */
    static void imported(WriteSet writes, AccountId account, BlobId blob) {
        byte[] millis = writes.get(Table.BLOB_USES, Keys.blobUse(blob, account, 0));
        if (millis != null) {
            uncount(writes, account, Keys.upload(Keys.number(millis), account, blob));
        }
    }

    private static void remove(WriteSet writes, AccountId account, byte[] key) {
        uncount(writes, account, key);
        writes.delete(Table.UPLOADS, key);
    }

    /** The row of an upload holds its octets while it is counted. Older formats count none, so nothing is written for them. */
    private static void uncount(WriteSet writes, AccountId account, byte[] key) {
        byte[] octets = writes.get(Table.UPLOADS, key);
        if (octets != null && octets.length > 0) {
            count(writes, account, -Keys.number(octets));
            writes.put(Table.UPLOADS, key, new byte[0]);
        }
    }

    private static void count(WriteSet writes, AccountId account, long more) {
        long octets = new MailReads(writes).uploaded(account) + more;
        if (octets == 0) {
            writes.delete(Table.META, Keys.uploaded(account));
        } else {
            writes.put(Table.META, Keys.uploaded(account), Keys.number(octets));
        }
    }
}
