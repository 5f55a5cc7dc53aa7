package dev.agora.core.store.rocks;

import dev.agora.core.disk.Reserve;
import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.OpenFiles;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.store.MessageCopies;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One open RocksDB with a column family for each table. Counts its users: it ends when it was closed and the last one left. One thread at a time writes; all may read. */
final class RocksDatabase {
    private static final Logger log = LoggerFactory.getLogger(RocksDatabase.class);
    private static final int CLOSED = -1;
    private static final int END_SECONDS = 5;

    /** Size of each of the two files in which RocksDB reports. By itself it begins a new one only at a start. */
    private static final long REPORT_BYTES = 1024 * 1024;

    /** One flush and two compactions. One that moves messages may take hours, and writes stop when all other tables wait for it (ADR 103). */
    private static final int BACKGROUND_JOBS = 3;

    /** Files go to the disk in such pieces while they are written. A flush would bring it 200 MB at once, and the Raft log would wait behind them (ADR 32). */
    private static final long WRITEBACK_BYTES = 1024 * 1024;

    /** For the rows of some thousand accounts. */
    private static final long RECENT_BYTES = 4 * 1024 * 1024;

    private final Path path;
    private final SpaceWait space;
    private final DBOptions options;
    private final RocksDB db;
    private final Map<Table, ColumnFamilyHandle> handles = new EnumMap<>(Table.class);
    private final List<ColumnFamilyHandle> opened = new ArrayList<>();
    private final TableOptions tables;
    private final Lock writing = new ReentrantLock();
    private final RecentRows recent = new RecentRows(RECENT_BYTES);
    private final MessageRepair repair;
    private final Upkeep upkeep;
    private final Manifest manifest;
    private final FilesInUse files;
    private final Repeats failures = new Repeats(Duration.ofSeconds(10));
    /** Users plus one while open; {@link #CLOSED} when ended. */
    private final AtomicInteger users = new AtomicInteger(1);

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean isClosing;

    private volatile @Nullable String damage; // Set by whoever meets it.
    private volatile @Nullable String writeFailure; // Set by the applying thread.

    private RocksDatabase(Path path, SpaceWait space, FoundFiles found) throws RocksDBException {
        this.path = path;
        this.space = space;
        this.tables = new TableOptions(found.families());
        this.options = WalTracking.options()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                .setMaxBackgroundJobs(BACKGROUND_JOBS)
                .setMaxManifestFileSize(Manifest.USUAL_BYTES)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(REPORT_BYTES)
                .setStatsDumpPeriodSec(0)
                .setBytesPerSync(WRITEBACK_BYTES)
                .setWalBytesPerSync(WRITEBACK_BYTES)
                .setMaxOpenFiles(OpenFiles.mostForStore())
                .setMaxTotalWalSize(TableOptions.UNFLUSHED_BYTES);
        try {
            this.db = RocksDB.open(options, path.toString(), tables.families(), opened);
        } catch (RocksDBException failed) {
            tables.close();
            options.close();
            throw failed;
        }
        int next = 1;
        for (Table table : Table.values()) {
            handles.put(table, opened.get(next++));
        }
        this.repair = new MessageRepair(db, handle(Table.BLOBS), writing);
        this.upkeep = new Upkeep(db, handle(Table.BLOBS), repair);
        this.manifest = new Manifest(db, this::flushIntoNewWal);
        this.files = new FilesInUse(path, this::flushIntoNewWal);
    }

    /** Opens or creates a database. @throws StoreException when it is damaged or cannot be used */
    static RocksDatabase open(Path path, SpaceWait space) {
        RocksLibrary.load();
        FoundFiles found;
        RocksDatabase database;
        try {
            found = FoundFiles.in(path);
            database = new RocksDatabase(path, space, found);
        } catch (RocksDBException failed) {
            throw translate(path, "opened", failed);
        }
        try {
            database.flush(); // See WalTracking.
            found.removeAllBut(database.upkeep.messageFiles().values());
            return database;
        } catch (RocksDBException failed) {
            database.close();
            throw translate(path, "opened", failed);
        } catch (StoreException failed) {
            database.close();
            throw failed;
        }
    }

    /** Runs {@code read} on a snapshot; empty when this database was closed meanwhile. */
    <T> Optional<T> tryRead(Function<StateReader, T> read) {
        if (!enter()) {
            return Optional.empty();
        }
        Snapshot snapshot = db.getSnapshot();
        try (ReadOptions atSnapshot = new ReadOptions().setSnapshot(snapshot)) {
            return Optional.of(read.apply(reader(atSnapshot)));
        } finally {
            db.releaseSnapshot(snapshot);
            leave();
        }
    }

    /** Takes a snapshot that lasts until it is released; empty when this database is closed. */
    Optional<Held> hold() {
        return enter() ? Optional.of(new Held()) : Optional.empty();
    }

    /** Lets the applying thread read a snapshot through a cache. Nothing may have been written since the snapshot. */
    StateReader cached(StateReader snapshot) {
        return recent.over(snapshot);
    }

    /** Stores a write set in one batch. The log is fsynced, so the batch is not: what a crash takes is applied again. */
    void write(WriteSet writes) {
        store(List.of(writes).iterator());
        recent.written(writes);
    }

    /** The same for several sets. Only one of them needs to be on the heap at a time. */
    void write(Iterator<WriteSet> parts) {
        recent.clear();
        store(parts);
    }

    private void store(Iterator<WriteSet> parts) {
        writing.lock();
        try (WriteBatch batch = new WriteBatch();
                WriteOptions unsynced = new WriteOptions()) {
            while (parts.hasNext()) {
                add(batch, parts.next());
            }
            space.run(() -> db.write(unsynced, batch), this::hasRoom);
        } catch (RocksDBException failed) {
            StoreException failure = failure("written", failed);
            writeFailure = failure.isFull() ? null : failure.getMessage();
            throw failure;
        } finally {
            writing.unlock();
        }
    }

    private void add(WriteBatch batch, WriteSet writes) throws RocksDBException {
        for (Table table : Table.values()) {
            for (Map.Entry<byte[], Optional<byte[]>> row : writes.writes(table).entrySet()) {
                if (row.getValue().isPresent()) {
                    batch.put(handle(table), row.getKey(), row.getValue().get());
                } else {
                    batch.delete(handle(table), row.getKey());
                }
            }
        }
    }

    /** Writes one row; does nothing once it is closed. */
    void put(Table table, byte[] key, byte[] value) {
        recent.clear();
        var _ = use("written", false, () -> {
            space.run(() -> db.put(handle(table), key, value), this::hasRoom);
            return true;
        });
    }

    /** Opening flushes what only memory holds now. */
    private boolean hasRoom() throws RocksDBException {
        return path.toFile().getUsableSpace()
                > db.getAggregatedLongProperty("rocksdb.size-all-mem-tables") + Reserve.LEAST_BYTES;
    }

    /** Writes into tables what only memory and RocksDB's own log hold. */
    void flush() {
        var _ = use("written", false, () -> {
            try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
                db.flush(waiting, List.copyOf(handles.values()));
            }
            return true;
        });
    }

    /** A flush of nothing would touch neither the WAL nor the MANIFEST, so this deletes a row that cannot exist. */
    private void flushIntoNewWal() {
        var _ = use("written", false, () -> {
            db.delete(handle(Table.META), new byte[0]);
            return true;
        });
        flush();
    }

    /** Its rewrite, which tells {@code rewritten} whenever old files were let go. */
    Rewrite rewrite(Rewrite.Listener rewritten) {
        List<ColumnFamilyHandle> rows = Stream.of(Table.values())
                .filter(table -> table != Table.BLOBS)
                .map(this::handle)
                .toList();
        return new Rewrite(path, this, upkeep, rows, rewritten);
    }

    /** Ends a {@link #rewrite} or {@link #verify} that is under way, and all later ones. */
    void cancelRewrite() {
        if (enter()) {
            upkeep.cancel();
            leave();
        }
    }

    /** See {@link Upkeep#check}. @throws StoreException when a table is damaged */
    void verify() {
        var _ = use("checked", false, () -> {
            upkeep.check(this::readMessages);
            manifest.mend();
            return true;
        });
    }

    private void readMessages() {
        hold().ifPresent(held -> {
            try {
                var _ = held.reader.scanMessages(new byte[0], Keys.after(new byte[0]), (_, _) -> !upkeep.isCancelled());
            } finally {
                held.release();
            }
        });
    }

    /** See {@link Upkeep#isChecked}. */
    boolean isChecked() {
        return upkeep.isChecked();
    }

    /** See {@link Upkeep#isSound}. */
    boolean isSound(Path file) {
        return use("checked", false, () -> upkeep.isSound(file));
    }

    /** See {@link MessageRepair#soundCopy}. */
    Optional<byte[]> soundCopy(BlobId blob) {
        return use("read", Optional.empty(), () -> repair.soundCopy(blob));
    }

    /** See {@link MessageRepair#takeCopiesFrom}. */
    void takeCopiesFrom(MessageCopies copies) {
        repair.takeCopiesFrom(copies);
    }

    /** See {@link MessageRepair#retry}. */
    void repairFrom(MessageCopies copies) {
        var _ = use("repaired", false, () -> {
            repair.retry(copies);
            return true;
        });
    }

    DamagedMessages damagedMessages() {
        return new DamagedMessages(repair.repaired(), repair.unreadable());
    }

    /** Does work as a user of the database; gives {@code whenClosed} when there can be none any more. */
    <T> T use(String tried, T whenClosed, Work<T> work) {
        if (!enter()) {
            return whenClosed;
        }
        try {
            return work.run();
        } catch (RocksDBException failed) {
            throw failure(tried, failed);
        } finally {
            leave();
        }
    }

    /** Calls of RocksDB. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws RocksDBException;
    }

    private RocksReader reader(ReadOptions how) {
        return new RocksReader(db, this::handle, how, repair, failed -> failure("read", failed));
    }

    /** The size of its files. */
    long bytes() {
        return Stream.ofNullable(path.toFile().listFiles())
                .flatMap(Stream::of)
                .mapToLong(File::length)
                .sum();
    }

    /** Writes a consistent copy. @throws StoreException when it cannot, or the database is closed */
    void checkpoint(Path target) {
        boolean isCopied = use("copied to " + target, false, () -> {
            manifest.mend();
            try (Checkpoint checkpoint = Checkpoint.create(db)) {
                checkpoint.createCheckpoint(target.toString());
            }
            return true;
        });
        if (!isCopied) {
            throw new StoreException("the store in " + path + " was closed or replaced before it was copied", null);
        }
    }

    /** Ends it when its last user has left; idempotent. */
    void close() {
        if (!isClosing) {
            cancelRewrite();
            files.look();
            isClosing = true;
            leave();
        }
    }

    /** Waits a few seconds for the last user of a closed database, who writes its files once more. */
    void awaitEnd() {
        if (!ended.copy()
                .completeOnTimeout(false, END_SECONDS, TimeUnit.SECONDS)
                .join()) {
            log.warn("the store is still read {} s after it was closed; it ends with its last reader", END_SECONDS);
        }
    }

    private boolean enter() {
        while (true) {
            int present = users.get();
            if (present == CLOSED || isClosing) {
                return false;
            }
            if (users.compareAndSet(present, present + 1)) {
                return true;
            }
        }
    }

    private void leave() {
        if (users.decrementAndGet() == 0 && users.compareAndSet(0, CLOSED)) {
            tables.close();
            opened.forEach(ColumnFamilyHandle::close);
            upkeep.close();
            db.close();
            options.close();
            ended.complete(true);
        }
    }

    private ColumnFamilyHandle handle(Table table) {
        ColumnFamilyHandle handle = handles.get(table);
        if (handle == null) {
            throw new IllegalStateException("table " + table + " has no column family");
        }
        return handle;
    }

    /** Why a part of it could not be read any more; empty while all that was asked for could. */
    Optional<String> damage() {
        return Optional.ofNullable(damage);
    }

    FilesInUse files() {
        return files;
    }

    /** Looks at its {@link FilesInUse}, and forgets the damage if it was only an error of the disk that has passed. */
    void review() {
        files.look();
        if (damage().filter(known -> StoreException.hasPassed(path, known)).isPresent()) {
            damage = null;
            log.info("the store in {} can be read again", path);
        }
    }

    /** RocksDB refuses all writes after one has failed, unless that one only lacked space. */
    Optional<String> writeFailure() {
        return Optional.ofNullable(writeFailure);
    }

    private StoreException failure(String tried, RocksDBException cause) {
        StoreException failure = translate(path, tried, cause);
        if (failure.isDamaged() && damage == null) {
            damage = failure.getMessage();
            log.error("{}", failure.getMessage());
        } else if (failures.next() > 0) {
            log.warn("{}", failure.getMessage());
        }
        return failure;
    }

    private static StoreException translate(Path path, String tried, RocksDBException failed) {
        String text = "the store in " + path + " cannot be " + tried + ": " + failed.getMessage();
        boolean isDamaged = StoreException.isDamage(failed) && !StoreException.hasPassed(path, text);
        String remedy = isDamaged
                ? "; it is damaged. A node of a cluster takes the others' data by itself; for a lone one see docs/disks-and-recovery.md"
                : "; check the device, its free space and permissions";
        return new StoreException(text + remedy, failed, isDamaged, SpaceWait.isNoSpace(failed));
    }

    /** A snapshot for one long read, which leaves the cache alone. It counts as a user; its scans end when the database is closed. */
    final class Held implements StateReader {
        private final Snapshot snapshot = db.getSnapshot();
        private final ReadOptions atSnapshot =
                new ReadOptions().setSnapshot(snapshot).setFillCache(false);
        private final RocksReader reader = reader(atSnapshot);

        @Override
        public byte @Nullable [] get(Table table, byte[] key) {
            return reader.get(table, key);
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            reader.scan(table, from, to, (key, value) -> !isClosing && visitor.row(key, value));
            if (isClosing) {
                throw new StoreException("the store in " + path + " was closed or replaced while it was read", null);
            }
        }

        /** To be called once, after the last read. */
        void release() {
            atSnapshot.close();
            db.releaseSnapshot(snapshot);
            leave();
        }
    }
}
