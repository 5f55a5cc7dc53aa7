package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects garbage. The leader purges messages that no mailbox has held for the grace period; each replica removes
 * files that no row refers to and no delivery pins. A replica that cannot tell whether it is up to date removes
 * nothing. Called by one thread at a time.
 */
record BlobSweeper(
        BlobFiles files,
        Store store,
        ReplicatedLog replicated,
        OperationWriter writer,
        WallClock clock,
        BlobSettings settings) {
    private static final Logger log = LoggerFactory.getLogger(BlobSweeper.class);

    /** Each costs a read of the store, and a replica may have millions. */
    private static final int FILES_OF_ROUND = 50_000;

    /** One round; blocks. */
    void run() {
        if (replicated.status().role() == LogStatus.Role.LEADER) {
            propose();
        }
        if (!writer.catchUp()) {
            return;
        }
        try {
            files.keepOrphans(this::isNamed);
            int removed = files.sweep(settings.retention(), FILES_OF_ROUND, this::isNamed);
            if (removed > 0) {
                log.info("{} files of blobs that nobody names were removed", removed);
            }
        } catch (IOException failed) {
            log.warn("the blob directory cannot be swept: {}; check permissions and the disk", failed.toString());
        }
    }

    /** Has removed messages forgotten whose time has come, some with each entry. */
    private void propose() {
        long latest = clock.instant().minus(settings.grace()).toEpochMilli();
        Command purge = new Command.Purge(settings.grace().toMillis());
        boolean isMore = store.read(reads -> reads.hasDue(latest));
        while (isMore && !Thread.currentThread().isInterrupted()) {
            isMore = writer.write(purge) instanceof CommitOutcome.Committed<Applied>(Applied applied)
                    && applied.result() instanceof OperationResult.Running;
        }
    }

    private boolean isNamed(BlobId blob) {
        return store.read(reads -> reads.largeBlob(blob)).isPresent();
    }
}
