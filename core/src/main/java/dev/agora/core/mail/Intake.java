package dev.agora.core.mail;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the content that an account with a quota brings to this node within an hour. It stays on each voter for an hour, also when it is refused or deleted,
 * so the quota alone does not bound the disks (ADR 118). Safe for all threads.
 */
final class Intake {
    private static final Duration PERIOD = Duration.ofHours(1);

    /** A client of JMAP brings each message twice: as an upload, and by its import. */
    private static final int QUOTAS = 2;

    /** For a large draft that is saved again and again. */
    private static final long SPARE_OCTETS = 500_000_000;

    private final Cache<AccountId, AtomicLong> brought;

    Intake(Ticker ticker) {
        brought =
                Caches.builder().ticker(ticker::nanos).expireAfterWrite(PERIOD).build();
    }

    /** Whether so many octets more are too many. The quota, 0 for none, is read only of an account that has brought much. */
    boolean refuses(AccountId account, long octets, LongSupplier quota) {
        long beyond = sum(account).get() + octets - SPARE_OCTETS;
        long bound = beyond > 0 ? quota.getAsLong() : 0;
        return bound > 0 && beyond / QUOTAS > bound;
    }

    /** Counts what was kept. What comes at the same time may pass the bound together. */
    void count(AccountId account, long octets) {
        sum(account).addAndGet(octets);
    }

    private AtomicLong sum(AccountId account) {
        return brought.get(account, _ -> new AtomicLong());
    }
}
