package dev.agora.core.node.admin;

import dev.agora.core.mail.Bodies;
import dev.agora.core.store.blob.BlobCondition;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.LargeBlob;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Replaces the messages that a node has lost or holds damaged by those of a backup. Blocks; confined to one restore. */
final class BackupRepair {
    private final RocksStore store;
    private final Bodies bodies;
    private long damaged;
    private long repaired;

    BackupRepair(RocksStore store, Bodies bodies) {
        this.store = store;
        this.bodies = bodies;
    }

    /** Takes the backup's file of a large message, if the cluster names that and this node has no sound one. The other nodes fetch it from here. */
    void offer(Path file) throws IOException {
        Optional<LargeBlob> named = store.read(reads -> reads.largeBlob(BlobFiles.blobAt(file)));
        if (named.isPresent() && lacks(named.get())) {
            damaged++;
            var _ = bodies.takeFile(file, named.get().blob(), true);
            repaired += lacks(named.get()) ? 0 : 1;
        }
    }

    private boolean lacks(LargeBlob blob) {
        BlobCondition found = bodies.check(blob, false);
        return found == BlobCondition.DAMAGED || found == BlobCondition.MISSING;
    }

    /** Takes small messages from the backup's store, which is opened only when some are needed. */
    void takeFrom(Supplier<RocksStore> backup) {
        int before = store.damagedMessages().unreadable();
        if (before > 0) {
            try (RocksStore source = backup.get()) {
                store.repairFrom(source::soundCopy);
            }
            damaged += before;
            repaired += Math.max(0, before - store.damagedMessages().unreadable());
        }
    }

    /** How many stay damaged. */
    long left() {
        return damaged - repaired;
    }

    /** The end of the restore's summary; empty when nothing was damaged. */
    String words() {
        return damaged == 0 ? "" : ", " + repaired + " of " + damaged + " damaged ones repaired";
    }
}
