package dev.agora.core.store;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.store.row.Table;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Counts what is read of another store, so that tests can bound work without a clock. Safe for all threads. */
public final class CountingStore implements Store {
    /** Is given the result of each read, before its reader is. */
    public volatile Consumer<Object> afterRead = _ -> {};

    /** Is told of each scan, before it begins. */
    public volatile Consumer<Table> beforeScan = _ -> {};

    /** While set, each read runs twice, as on a front end whose replica has died. */
    public volatile boolean repeatsReads;

    private final Store store;
    private final AtomicLong rows = new AtomicLong();
    private final AtomicLong scans = new AtomicLong();
    private final AtomicLong calls = new AtomicLong();

    /** Counts nothing yet. */
    public CountingStore(Store store) {
        this.store = store;
    }

    /** Rows that were asked for or visited since the last call. */
    public long takeRows() {
        return rows.getAndSet(0);
    }

    /** Reads of rows and scans since the last call: each is a call to another node when a front end reads. */
    public long takeCalls() {
        return calls.getAndSet(0);
    }

    /** Scans that began since the last call. */
    public long takeScans() {
        return scans.getAndSet(0);
    }

    @Override
    public <T> T read(Function<MailReads, T> read) {
        if (repeatsReads) {
            var _ = store.read(read);
        }
        T result = store.read(reads -> read.apply(new MailReads(new Counter(reads.rows()))));
        afterRead.accept(result);
        return result;
    }

    @Override
    public long appliedIndex() {
        return store.appliedIndex();
    }

    @Override
    public boolean awaitApplied(long index, Duration timeout) {
        return store.awaitApplied(index, timeout);
    }

    @Override
    public Position applied(AccountId account) {
        return store.applied(account);
    }

    @Override
    public void whenApplied(AccountId account, Position position, Runnable action) {
        store.whenApplied(account, position, action);
    }

    private final class Counter implements StateReader {
        private final StateReader state;

        Counter(StateReader state) {
            this.state = state;
        }

        @Override
        public byte @Nullable [] get(Table table, byte[] key) {
            rows.incrementAndGet();
            calls.incrementAndGet();
            return state.get(table, key);
        }

        @Override
        public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
            rows.addAndGet(keys.size());
            calls.incrementAndGet();
            return state.getAll(table, keys);
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            beforeScan.accept(table);
            scans.incrementAndGet();
            calls.incrementAndGet();
            state.scan(table, from, to, (key, value) -> {
                rows.incrementAndGet();
                return visitor.row(key, value);
            });
        }
    }
}
