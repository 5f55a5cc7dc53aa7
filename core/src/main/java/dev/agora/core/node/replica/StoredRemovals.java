package dev.agora.core.node.replica;

import dev.agora.core.model.DataId;
import dev.agora.core.raft.Removals;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.write.OperationWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a row in the store for each data directory that was removed from the cluster. Safe for all threads. */
public record StoredRemovals(Store store, OperationWriter writer) implements Removals {
    private static final Logger log = LoggerFactory.getLogger(StoredRemovals.class);

    /** An empty value would delete the row. */
    private static final byte[] PRESENT = {1};

    @Override
    public boolean contains(DataId directory) {
        return store.read(reads -> reads.setting(key(directory))).isPresent();
    }

    @Override
    public void add(DataId directory) {
        Command note = new Command.PutSetting(key(directory), PRESENT);
        Thread.ofVirtual()
                .name("removal")
                .start(() -> log.debug("noting the removal of {}: {}", directory, writer.write(note)));
    }

    private static String key(DataId directory) {
        return "removed/" + directory;
    }
}
