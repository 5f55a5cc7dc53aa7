package dev.agora.core.node.admin;

import dev.agora.core.admin.AdminException;
import dev.agora.core.store.rocks.DamagedMessages;
import dev.agora.core.store.rocks.RocksStore;
import java.nio.file.Path;

/**
 * Checks the files of the store that go into a backup. The backup's own checksums are made of what it gets, so they would vouch for damage. Confined to one backup.
 */
final class BackupCheck {
    private final RocksStore store;
    private final long repairedBefore;
    private boolean isSound = true;

    /** To be made before the store is copied. */
    BackupCheck(RocksStore store) {
        this.store = store;
        this.repairedBefore = store.damagedMessages().repaired();
    }

    /** Checks a file that the former backup lacks. */
    void add(Path file) {
        isSound &= store.isSound(file);
    }

    /** Whether the new files lack messages. @throws AdminException when a new copy would lack fewer */
    boolean lacksMessages() throws AdminException {
        if (isSound) {
            return false;
        }
        store.verify();
        DamagedMessages found = store.damagedMessages();
        if (found.repaired() != repairedBefore) {
            throw new AdminException(
                    "messages were damaged on this node's disk, and are repaired now: run the backup again");
        }
        return found.unreadable() > 0;
    }
}
