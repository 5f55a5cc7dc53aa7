package dev.agora.core.mail.importing;

import dev.agora.core.mail.Bodies;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.store.Store;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.row.StoredAccount;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * A data directory or backup that is being imported, with its open store.
 *
 * @param isOwn whether it is of this cluster, so that an id means the same in both
 * @param mayLink whether the node has written the folder itself and deletes it afterwards, so that files of large messages need no copy
 */
record ImportSource(UnusedReplica replica, RocksStore store, boolean isOwn, boolean mayLink) {
    ClusterId cluster() {
        return replica.cluster();
    }

    /** The names that the mailboxes of one of its accounts get in the account {@code into} of the cluster. */
    Map<MailboxId, String> names(StoredAccount account, Store cluster, AccountId into, Progress told) {
        return ImportedNames.of(
                account.address(),
                store.read(reads -> reads.mailboxes(account.id())),
                name -> cluster.read(reads -> reads.mailbox(into, name)).isPresent(),
                told);
    }

    /** One of its messages; empty when the bytes are lost or damaged. */
    Optional<NewMessage> message(BlobId blob, Bodies bodies) throws IOException {
        Optional<byte[]> inline = store.read(reads -> reads.blob(blob));
        if (inline.isPresent()) {
            return Optional.of(Bodies.take(blob, inline.get()));
        }
        Optional<NewMessage> own =
                bodies.takeFile(replica.folder().resolve(BlobFiles.relativePath(blob)), blob, mayLink);
        if (own.isPresent()) {
            return own;
        }
        // The majority that had the file need not be the one that had the entry.
        Optional<LargeBlob> lacking = store.read(reads -> reads.largeBlob(blob));
        return lacking.isPresent() ? bodies.takeFromCluster(lacking.get()) : Optional.empty();
    }
}
