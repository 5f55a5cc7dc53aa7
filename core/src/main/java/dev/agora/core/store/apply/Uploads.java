package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.Reason;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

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
            writes.delete(Table.UPLOADS, Keys.upload(Keys.number(before), account.id(), blob));
        }
        BlobUses.store(writes, command.content(), account.id(), 0);
        writes.put(Table.BLOB_USES, use, Keys.number(now));
        writes.put(Table.UPLOADS, Keys.upload(now, account.id(), blob), new byte[0]);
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
            writes.delete(Table.UPLOADS, key);
            BlobUses.release(writes, BlobId.of(digest), account, 0);
        }
        return due.size() == most;
    }
}
