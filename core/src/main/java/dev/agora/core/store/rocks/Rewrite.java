package dev.agora.core.store.rocks;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;

/**
 * Writes the files of a database anew without what was deleted. Messages are moved in steps, the oldest files first, so a rewrite needs little space and goes on
 * after a restart (ADR 105). Blocks for long; one thread at a time. Its methods throw {@link StoreException} when the database fails.
 */
public final class Rewrite {
    private static final String TRIED = "written anew";

    /** Holds the number of the last file to move. It lies among the files, for in another node's copy that number means nothing. */
    private final Path mark;

    private final RocksDatabase database;
    private final Upkeep upkeep;
    private final List<ColumnFamilyHandle> rows;
    private final Listener listener;

    /** Hears that files were let go, which the last checkpoint still holds. */
    @FunctionalInterface
    interface Listener {
        void rewritten() throws IOException;
    }

    Rewrite(Path folder, RocksDatabase database, Upkeep upkeep, List<ColumnFamilyHandle> rows, Listener listener) {
        this.mark = folder.resolve("REWRITING");
        this.database = database;
        this.upkeep = upkeep;
        this.rows = rows;
        this.listener = listener;
    }

    /** About how many bytes deleted messages take. */
    public long garbageBytes() {
        return database.use("weighed", 0L, upkeep::garbageBytes);
    }

    /** Whether it would take a damaged file away. */
    public boolean hasRepairedFile() {
        return upkeep.hasRepairedFile();
    }

    /** The most bytes that {@link #beginAll} writes. */
    public long tableBytes() {
        return database.use("weighed", 0L, () -> database.bytes() - upkeep.messageBytes() - upkeep.indexBytes());
    }

    /** Checks the database, writes its other tables anew, and begins with the messages. Returns false when it was cancelled, or something is damaged. */
    public boolean beginAll() throws IOException {
        if (isDamaged()) {
            return false;
        }
        database.verify();
        if (!database.use(TRIED, false, () -> !isDamaged() && upkeep.rewrite(rows))) {
            return false;
        }
        listener.rewritten();
        return beginMessages();
    }

    /** Notes that all present files of messages are to be moved. Returns false when the database is closed. */
    public boolean beginMessages() throws IOException {
        database.flush(); // RocksDB's own log goes only when all tables are flushed.
        Optional<Long> last = files().map(all -> all.isEmpty() ? 0 : all.lastKey());
        if (last.isPresent()) {
            DurableFiles.replace(mark, last.get().toString().getBytes(StandardCharsets.US_ASCII));
        }
        return last.isPresent();
    }

    /** Whether messages are still to be moved. */
    public boolean isUnderWay() throws IOException {
        return DurableFiles.exists(mark);
    }

    /** Whether the next step would free nothing, because its first file has a third name beside those in the database and the last checkpoint. */
    public boolean isHeldByBackup() throws IOException {
        List<Path> due = due().orElse(List.of());
        return !due.isEmpty()
                && Files.exists(due.getFirst())
                && (int) Files.getAttribute(due.getFirst(), "unix:nlink") > 2;
    }

    /** The next step of a rewrite that is under way. It takes more than {@code roomBytes} only when the smallest step does. */
    public RewriteStep plan(long roomBytes) throws IOException {
        List<Long> sizes = due().orElse(List.of()).stream()
                .map(file -> file.toFile().length())
                .toList();
        return RewriteStep.of(sizes, database.use("weighed", 0L, upkeep::indexBytes), roomBytes);
    }

    /** Takes a step, and returns whether the rewrite has ended. Moves nothing when it was cancelled, or something is damaged. */
    public boolean take(RewriteStep step) throws IOException {
        if (isDamaged() || !database.isChecked() || !database.use("checked", false, upkeep::mayMoveMessages)) {
            return false;
        }
        List<Path> moved = due().orElse(List.of()).stream().limit(step.files()).toList();
        if (!database.use("checked", false, () -> upkeep.areSound(moved))) {
            database.verify();
        }
        if (!database.use(TRIED, false, () -> upkeep.moveMessages(moved.size()))) {
            return false;
        }
        listener.rewritten();
        return due().filter(List::isEmpty).isPresent() && Files.deleteIfExists(mark);
    }

    private boolean isDamaged() {
        return database.damage().isPresent() || database.damagedMessages().unreadable() > 0;
    }

    /** The files that are still to be moved; empty when the database is closed. A damaged mark begins the rewrite again. */
    private Optional<List<Path>> due() throws IOException {
        String last = Files.readString(mark, StandardCharsets.ISO_8859_1);
        if (!last.matches("\\d{1,18}")) {
            return beginMessages() ? due() : Optional.empty();
        }
        return files().map(
                        all -> List.copyOf(all.headMap(Long.valueOf(last), true).values()));
    }

    private Optional<NavigableMap<Long, Path>> files() {
        return database.use("listed", Optional.empty(), () -> Optional.of(upkeep.messageFiles()));
    }
}
