package dev.agora.core.mail.index;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Workspace;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** The indexes of the mailboxes that clients listed or searched lately, in bounded memory. Any of them may be forgotten at any time. Safe for all threads. */
public final class MailboxIndexes {
    /** Fewer messages are read as quickly as their index is brought up to date. */
    public static final int FEWEST_MESSAGES = 32;

    /** For each kind of index. */
    static final long MOST_OCTETS = Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 64);

    /** What an entry costs beside its messages. */
    private static final int ENTRY_OCTETS = 512;

    final Cache<Mailbox, FlagIndex> flags = cache(FlagIndex::octets);
    final Cache<Order, SortIndex> orders = cache(SortIndex::octets);
    final Cache<Mailbox, ThreadIndex> threads = cache(ThreadIndex::octets);
    private final Cache<Keyword, KeywordIndex> keywords =
            cache(index -> index.uids().octets());

    /** Names a mailbox. A new epoch of the cluster may lack changes that were seen before, so it has indexes of its own. */
    public record Mailbox(long epoch, AccountId account, MailboxId id, long uidValidity) {}

    /** Names one order of a mailbox. */
    record Order(Mailbox mailbox, List<?> keys) {}

    private record Keyword(Mailbox mailbox, String name) {}

    /** The messages of a mailbox that have a keyword, by what {@code update} makes of the index that is kept. */
    public UidSet withKeyword(Mailbox mailbox, String keyword, UnaryOperator<KeywordIndex> update) {
        Keyword key = new Keyword(mailbox, keyword);
        KeywordIndex next = update.apply(Objects.requireNonNullElse(keywords.getIfPresent(key), KeywordIndex.EMPTY));
        keywords.asMap().merge(key, next, (kept, _) -> kept.asOf().isAfter(next.asOf()) ? kept : next);
        return next.uids();
    }

    /** Whether a mailbox has an index of a keyword, however old. */
    public boolean hasKeyword(Mailbox mailbox, String keyword) {
        return keywords.asMap().containsKey(new Keyword(mailbox, keyword));
    }

    /** The indexes of a mailbox with so many messages, for one command. {@code name} may read the store, and is called only when an index is needed. */
    public IndexedMailbox of(Supplier<Mailbox> name, long messages, Workspace workspace) {
        return new IndexedMailbox(this, name, messages, workspace);
    }

    private static <K, V> Cache<K, V> cache(ToLongFunction<V> octets) {
        return Caches.builder()
                .maximumWeight(MOST_OCTETS)
                .weigher((K _, V index) -> Math.clamp(ENTRY_OCTETS + octets.applyAsLong(index), 0, Integer.MAX_VALUE))
                .build();
    }
}
