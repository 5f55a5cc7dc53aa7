package dev.agora.core.store.rocks;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the folder of a database holds before RocksDB opens it. Used by the thread that opens it; blocks.
 *
 * @param families the names of its column families
 * @param messageFiles its {@code .blob} files
 */
record FoundFiles(List<byte[]> families, List<Path> messageFiles) {
    private static final Logger log = LoggerFactory.getLogger(FoundFiles.class);

    /** Nothing when there is no database yet. */
    static FoundFiles in(Path folder) throws RocksDBException {
        if (!Files.exists(folder.resolve("CURRENT"))) {
            return new FoundFiles(List.of(), List.of());
        }
        try (Options plain = new Options()) {
            return new FoundFiles(
                    RocksDB.listColumnFamilies(plain, folder.toString()), DurableFiles.entries(folder, "*.blob"));
        } catch (IOException failed) {
            throw new RocksDBException(failed.toString());
        }
    }

    /** RocksDB 11.8 never deletes a file of messages that lacks its footer, as after a crash. Mail that is deleted later would stay in it. */
    void removeAllBut(Collection<Path> live) {
        Set<Path> names = live.stream().map(Path::getFileName).collect(Collectors.toSet());
        for (Path file : messageFiles) {
            try {
                if (!names.contains(file.getFileName()) && Files.deleteIfExists(file)) {
                    log.info("{} is removed: the store does not use it", file);
                }
            } catch (IOException failed) {
                log.warn(
                        "{} is not used and cannot be removed, the next start tries again: {}",
                        file,
                        failed.toString());
            }
        }
    }
}
