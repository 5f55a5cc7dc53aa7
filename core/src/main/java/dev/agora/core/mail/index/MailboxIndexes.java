package dev.agora.core.mail.index;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The indexes of the mailboxes that clients listed lately, in bounded memory. Any of them may be forgotten at any time. Safe for all threads. */
public final class MailboxIndexes {
    /** Fewer messages are read as quickly as their index is brought up to date. */
    public static final int FEWEST_MESSAGES = 32;

    /** For each kind of index. */
    static final long MOST_OCTETS = Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 64);

    /** What an entry costs beside its messages. */
    private static final int ENTRY_OCTETS = 512;

    private final Cache<Mailbox, FlagIndex> flags = cache(FlagIndex::octets);
    private final Cache<Order, SortIndex> orders = cache(SortIndex::octets);
    private final Cache<Mailbox, ThreadIndex> threads = cache(ThreadIndex::octets);

    /** Names a mailbox. A new epoch of the cluster may lack changes that were seen before, so it has indexes of its own. */
    public record Mailbox(long epoch, AccountId account, MailboxId id, long uidValidity) {}

    private record Order(Mailbox mailbox, List<?> keys) {}

    private static <K, V> Cache<K, V> cache(ToLongFunction<V> octets) {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(MOST_OCTETS)
                .weigher((K _, V index) -> Math.clamp(ENTRY_OCTETS + octets.applyAsLong(index), 0, Integer.MAX_VALUE))
                .build();
    }

    /** The flags as they were kept last; without messages when none were. */
    public FlagIndex flags(Mailbox mailbox) {
        return Objects.requireNonNullElse(flags.getIfPresent(mailbox), FlagIndex.EMPTY);
    }

    /** The order by these sort keys of either protocol, as it was kept last; without messages when none was. */
    public SortIndex order(Mailbox mailbox, List<?> keys) {
        return Objects.requireNonNullElse(orders.getIfPresent(new Order(mailbox, keys)), SortIndex.EMPTY);
    }

    /** The fingerprints for threads as they were kept last. */
    public Optional<ThreadIndex> threads(Mailbox mailbox) {
        return Optional.ofNullable(threads.getIfPresent(mailbox));
    }

    /** Keeps fingerprints in place of those before. */
    public void keep(Mailbox mailbox, ThreadIndex index) {
        threads.put(mailbox, index);
    }

    /** Keeps flags in place of those before. */
    public void keep(Mailbox mailbox, FlagIndex index) {
        flags.put(mailbox, index);
    }

    /** Keeps an order in place of the one before. */
    public void keep(Mailbox mailbox, List<?> keys, SortIndex index) {
        orders.put(new Order(mailbox, keys), index);
    }
}
