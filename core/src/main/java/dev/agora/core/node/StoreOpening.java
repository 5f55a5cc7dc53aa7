package dev.agora.core.node;

import dev.agora.core.node.replica.DataDisk;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.search.MailSearch;
import dev.agora.core.store.ChangeListener;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the store of a node that starts, or an empty one in place of a damaged one. Blocks the starting thread. */
final class StoreOpening {
    private static final Logger log = LoggerFactory.getLogger(StoreOpening.class);

    private StoreOpening() {}

    /** To be called before the log is applied. */
    static RocksStore open(DataDisk disk, DataDirectory directory, ChangeListener listener, WallClock clock)
            throws IOException {
        RocksStore store = openOrReplace(disk, directory, listener, clock);

        try {
            // The index only moves forward, and the store may not get as far as it was.
            if (store.appliedIndex() == 0) {
                MailSearch.discard(directory.path().resolve(DataDirectory.SEARCH));
            }
            return store;
        } catch (IOException failed) {
            store.close();
            throw failed;
        }
    }

    private static RocksStore openOrReplace(
            DataDisk disk, DataDirectory directory, ChangeListener listener, WallClock clock) throws IOException {
        Path path = directory.path().resolve(DataDirectory.STORE);
        try {
            return disk.open(() -> RocksStore.open(path, listener));
        } catch (StoreException failed) {
            if (!failed.isDamaged()) {
                throw failed;
            }
            Path aside = SetAside.damaged(directory.path(), path, clock.instant());
            log.warn(
                    "{}: it is kept in {} and built again from this node's log and snapshot",
                    failed.getMessage(),
                    aside);
            directory.loss().setAside(aside, String.valueOf(failed.getMessage()));
            return disk.open(() -> RocksStore.open(path, listener));
        }
    }
}
