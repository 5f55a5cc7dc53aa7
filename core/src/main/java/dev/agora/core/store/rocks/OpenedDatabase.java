package dev.agora.core.store.rocks;

import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A database of a format that this version reads, with its last applied entry and its history as of its opening. */
record OpenedDatabase(RocksDatabase database, AppliedEntry applied, History history) {
    static final byte FORMAT_VERSION = 2;

    /** Opens a database of this version; one that is damaged where its first rows lie is closed again. */
    static OpenedDatabase open(Path path, SpaceWait space, LogFormats formats) {
        RocksDatabase database = RocksDatabase.open(path, space);
        try {
            requireFormats(database, path, formats);
            AppliedEntry applied = readApplied(database);
            return new OpenedDatabase(database, applied, readHistory(database, applied.index()));
        } catch (RuntimeException failed) {
            database.close();
            throw failed;
        }
    }

    private static void requireFormats(RocksDatabase database, Path path, LogFormats formats) {
        byte[] format = database.tryRead(state -> Optional.ofNullable(state.get(Table.META, Keys.FORMAT)))
                .flatMap(Function.identity())
                .orElse(new byte[0]);
        if (format.length == 0) {
            database.put(Table.META, Keys.FORMAT, new byte[] {FORMAT_VERSION});
        } else if (format[0] != FORMAT_VERSION) {
            throw StoreDirectory.foreignFormat(path, format[0], FORMAT_VERSION);
        }
        int logFormat = database.tryRead(state -> Optional.of(new MailReads(state).logFormat()))
                .flatMap(Function.identity())
                .orElse(LogFormats.FIRST);
        if (logFormat > formats.highest()) {
            throw new StoreException(formats.refusal(logFormat) + " (the store is " + path + ")", null);
        }
    }

    private static AppliedEntry readApplied(RocksDatabase database) {
        return database.tryRead(state -> Optional.ofNullable(state.get(Table.META, Keys.APPLIED)))
                .flatMap(Function.identity())
                .map(ByteBuffer::wrap)
                .map(bytes -> new AppliedEntry(bytes.getLong(), bytes.getLong()))
                .orElse(new AppliedEntry(0, 0));
    }

    private static History readHistory(RocksDatabase database, long lastIndex) {
        List<History.Run> runs = new ArrayList<>();
        var _ = database.tryRead(state -> {
            state.scanPrefix(Table.RUNS, new byte[0], (key, row) -> {
                ByteBuffer value = ByteBuffer.wrap(row);
                return runs.add(new History.Run(Keys.number(key), value.getLong(), value.getLong()));
            });
            return runs;
        });
        return new History(runs, lastIndex);
    }
}
