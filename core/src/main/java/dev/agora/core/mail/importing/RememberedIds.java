package dev.agora.core.mail.importing;

import dev.agora.core.model.Position;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.row.StoredAccount;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the ids and UIDs that clients remember of an imported store from naming other mail in the cluster. Blocks. */
record RememberedIds(MessageImport.Target cluster, RocksStore source) {
    private static final Logger log = LoggerFactory.getLogger(RememberedIds.class);

    /** For a store of this cluster, whose own history is {@code own}. Damage in it is only logged: its mail may still be readable. */
    void renewClashing(History own) throws IOException {
        try {
            compareAndRenew(own);
        } catch (StoreException failed) {
            if (!failed.isDamaged()) {
                throw failed;
            }
            log.warn("the UIDs of the imported directory cannot be compared: {}", failed.getMessage());
        }
    }

    private void compareAndRenew(History own) throws IOException {
        long common = own.beforeChangesOf(source.history());
        if (common == source.history().lastIndex()) {
            return;
        }
        if (!cluster.writer().catchUp()) { // UIDs that this replica only lacks yet would look like a clash.
            throw new IOException("this node cannot confirm that it has everything: run the import again");
        }
        Position since = source.read(reads -> reads.parting(source.history(), common));
        List<Command.RaiseUidValidity> remedies = new UidClashes(cluster.store(), source, since).remedies();
        if (remedies.isEmpty()) {
            return;
        }
        if (cluster.store().read(MailReads::logFormat) < LogFormats.RAISED_VALIDITY) {
            log.warn(
                    "{} mailboxes have UIDs that were given out twice: clear the caches of all clients",
                    remedies.size());
            return;
        }
        log.warn("{} mailboxes have UIDs that were given out twice, and get a new UIDVALIDITY", remedies.size());
        skip();
        for (Command remedy : remedies) {
            var _ = Appends.write(cluster.writer(), remedy);
        }
    }

    /** Clients remember the ids that the source has given out, so none of them may name something else here. */
    void skip() throws IOException {
        Optional<Long> highest = source.read(reads -> reads.ofEachAccount(RememberedIds::highest)).stream()
                .max(Long::compare);
        if (highest.isPresent()) {
            var _ = Appends.write(cluster.writer(), new Command.SkipIds(highest.get()));
        }
    }

    private static long highest(StoredAccount account) {
        return Math.max(
                account.id().value(),
                Math.max(account.counters().mailbox(), account.counters().email()));
    }
}
