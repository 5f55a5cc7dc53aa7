package dev.agora.core.node.admin;

import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.Causes;
import dev.agora.core.store.rocks.DamagedMessages;
import dev.agora.core.store.rocks.RocksStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks the files of the store that go into a backup. The backup's own checksums are made of what it gets, so they would vouch for damage. Confined to one backup.
 */
final class BackupCheck {
    private final RocksStore store;
    private final long repairedBefore;
    private final long installsBefore;
    private boolean isSound = true;

    /** To be made before the store is copied. */
    BackupCheck(RocksStore store) {
        this.store = store;
        this.installsBefore = store.installs();
        this.repairedBefore = store.damagedMessages().repaired();
    }

    /** Checks a file that the former backup lacks. @throws AdminException when it cannot be copied */
    void add(Path file) throws AdminException {
        if (store.isSound(file)) {
            return;
        }
        isSound = false;
        try {
            Files.copy(file, OutputStream.nullOutputStream());
        } catch (IOException badSector) {
            store.verify();
            throw new AdminException(
                    file.getFileName() + " of the store cannot be read: " + Causes.words(badSector)
                            + "; back up on another node, or when this one has repaired it: see 'agora cluster explain'",
                    badSector);
        }
    }

    /** Whether the new files lack messages. @throws AdminException when a new copy would lack fewer */
    boolean lacksMessages() throws AdminException {
        if (isSound) {
            return false;
        }
        store.verify();
        DamagedMessages found = store.damagedMessages();
        if (found.repaired() != repairedBefore || store.installs() != installsBefore) {
            throw new AdminException(
                    "messages were damaged on this node's disk, and are repaired now: run the backup again");
        }
        return found.unreadable() > 0;
    }
}
