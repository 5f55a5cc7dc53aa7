package dev.agora.core.store.rocks;

import org.rocksdb.RocksDB;

/** Loads RocksDB's native library from {@code java.library.path}, which {@code bin/agora} sets, or else out of RocksDB's jar. Safe for all threads. */
final class RocksLibrary {
    private RocksLibrary() {}

    /** Loads it at the first call. @throws StoreException when there is none that runs on this machine */
    static void load() {
        try {
            RocksDB.loadLibrary();
        } catch (UnsatisfiedLinkError | RuntimeException failed) {
            throw new StoreException(
                    "RocksDB's library cannot be loaded from " + System.getProperty("java.library.path") + " on "
                            + System.getProperty("os.name") + " " + System.getProperty("os.arch") + " ("
                            + failed.getMessage()
                            + "); Agora needs Linux with glibc on x86-64 or arm64, and its archive on a file system that is not mounted noexec",
                    failed);
        }
    }
}
