package dev.agora.core.store.rocks;

import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.nio.file.Path;
import java.util.function.IntConsumer;

/** A database of a format that this version reads, with its last applied entry and its history as of its opening. */
record OpenedDatabase(RocksDatabase database, AppliedEntry applied, History history) {
    static final byte FORMAT_VERSION = 2;

    /** Opens a database of this version; one that is damaged where its first rows lie is closed again. {@code refused} hears of a later log format. */
    static OpenedDatabase open(Path path, SpaceWait space, LogFormats formats, IntConsumer refused) {
        RocksDatabase database = RocksDatabase.open(path, space);
        try {
            return database.tryRead(state -> {
                        requireFormats(database, state, path, formats, refused);
                        // No replica starts without its epoch, so damage there must show now.
                        var _ = new MailReads(state).epoch();
                        return new OpenedDatabase(database, HistoryRows.lastApplied(state), HistoryRows.read(state));
                    })
                    .orElseThrow();
        } catch (RuntimeException failed) {
            database.close();
            throw failed;
        }
    }

    private static void requireFormats(
            RocksDatabase database, StateReader state, Path path, LogFormats formats, IntConsumer refused) {
        byte[] format = state.find(Table.META, Keys.FORMAT).orElse(new byte[0]);
        if (format.length == 0) {
            database.put(Table.META, Keys.FORMAT, new byte[] {FORMAT_VERSION});
        } else if (format[0] != FORMAT_VERSION) {
            throw StoreDirectory.foreignFormat(path, format[0], FORMAT_VERSION);
        }
        int logFormat = new MailReads(state).logFormat();
        if (logFormat > formats.highest()) {
            refused.accept(logFormat);
            throw new StoreException(formats.refusal(logFormat) + " (the store is " + path + ")", null);
        }
    }
}
