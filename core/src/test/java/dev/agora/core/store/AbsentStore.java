package dev.agora.core.store;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.store.remote.StoreUnreachableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A store whose reads fail when a test says so, like those of a front end that no replica answers. Safe for all threads. */
public final class AbsentStore implements Store {
    private final Store rows;
    private final AtomicLong readsLeft = new AtomicLong(Long.MAX_VALUE);
    private final AtomicInteger failures = new AtomicInteger();

    /** Reads from {@code rows} until it is told to leave. */
    public AbsentStore(Store rows) {
        this.rows = rows;
    }

    /** Answers so many reads more, and then none. */
    public void leaveAfter(int reads) {
        readsLeft.set(reads);
    }

    /** Answers again. */
    public void comeBack() {
        readsLeft.set(Long.MAX_VALUE);
    }

    /** How many reads have failed. */
    public int failures() {
        return failures.get();
    }

    @Override
    public <T> T read(Function<MailReads, T> read) {
        if (readsLeft.getAndDecrement() <= 0) {
            failures.incrementAndGet();
            throw new StoreUnreachableException("no replica answers");
        }
        return rows.read(read);
    }

    @Override
    public void whenApplied(AccountId account, Position position, Runnable action) {
        rows.whenApplied(account, position, action);
    }

    @Override
    public long appliedIndex() {
        return rows.appliedIndex();
    }

    @Override
    public boolean awaitApplied(long index, Duration timeout) {
        return rows.awaitApplied(index, timeout);
    }
}
