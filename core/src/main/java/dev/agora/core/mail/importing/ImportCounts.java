package dev.agora.core.mail.importing;

import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the accounts and messages that were imported from a store, and what was left out. Safe for all threads. */
final class ImportCounts implements Progress {
    private static final Logger log = LoggerFactory.getLogger(DirectoryImport.class);

    private final LongAdder accounts = new LongAdder();
    private final LongAdder stored = new LongAdder();
    private final LongAdder present = new LongAdder();
    private final LongAdder lacking = new LongAdder();
    private final Progress told;

    ImportCounts(Progress told) {
        this.told = told;
    }

    @Override
    public void done(int some, int others) {
        stored.add(some);
        present.add(others);
        told.done(some, others);
    }

    @Override
    public void leftOut(String source, String reason) {
        lacking.increment();
        log.warn("{} is left out: {}", source, reason);
        told.leftOut(source, reason);
    }

    void madeAccount() {
        accounts.increment();
    }

    long lacking() {
        return lacking.sum();
    }

    @Override
    public String toString() {
        return accounts + " accounts made, " + stored + " messages stored, " + present + " were there already"
                + (lacking.sum() == 0 ? "" : ", " + lacking + " left out, see the log");
    }
}
