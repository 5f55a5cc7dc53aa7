package dev.agora.core.security;

import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.row.BlockChange;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;

/**
 * Holds the latest block or unblock of each range of addresses, whether it came from this node, the bus or the log. Of two for one range the later
 * one stays, so the order of arrival does not matter. Safe for all threads: changes take its lock, {@link #blocking} takes none.
 */
final class BlockTable {
    private static final Duration KEPT = Duration.ofDays(7);

    private static final int TRIM_FROM = 1024;

    /** Most words; beyond, the oldest automatic blocks give way, and an administrator's last. */
    static final int MOST_WORDS = 65_536;

    private final WallClock clock;
    private final AddressRanges allowed;
    private final Map<AddressRange, BlockChange> words = new ConcurrentHashMap<>();
    /** Each length of prefix that was ever blocked, at most 129. */
    private final Set<Integer> prefixes = new ConcurrentSkipListSet<>();

    private int trimAt = TRIM_FROM;

    /** An empty table; addresses in {@code allowed} are never kept out. */
    BlockTable(WallClock clock, AddressRanges allowed) {
        this.clock = clock;
        this.allowed = allowed;
    }

    /** Takes a word; returns whether it was later than what was known. @throws IllegalArgumentException when its range cannot be read */
    boolean take(BlockChange change) {
        return takeAll(List.of(change));
    }

    /** Takes words; returns whether one of them was later than what was known. */
    synchronized boolean takeAll(List<BlockChange> changes) {
        boolean isNews = false;
        for (BlockChange change : changes) {
            AddressRange range = AddressRange.parse(change.range());
            BlockChange before = words.get(range);
            if (before == null || change.isAfter(before)) {
                prefixes.add(range.prefix());
                words.put(range, change);
                isNews = true;
            }
        }
        if (isNews) {
            trim();
        }
        return isNews;
    }

    /**
     * A version later than the last word on a range: the clock's time, or one more than that word's where clocks differ. Only words on one range
     * are ever compared, so a clock that is ahead moves the versions of the ranges that it spoke of, and no others.
     */
    synchronized long nextVersion(AddressRange range) {
        BlockChange last = words.get(range);
        long now = BlockChange.versionAt(clock.instant());
        return last == null ? now : Math.max(last.version() + 1, now);
    }

    /** The last word on a range; empty when none is known. */
    synchronized Optional<BlockChange> word(AddressRange range) {
        return Optional.ofNullable(words.get(range));
    }

    /** All words, those on lifted and ended blocks included. */
    synchronized List<BlockChange> words() {
        return new ArrayList<>(words.values());
    }

    /** Number of words. */
    synchronized int size() {
        return words.size();
    }

    /** The blocks in force, in ascending order of their range's text. */
    List<BlockChange> inForce() {
        Instant now = clock.instant();
        return words().stream()
                .filter(change -> change.isInForce(now))
                .sorted(Comparator.comparing(BlockChange::range))
                .toList();
    }

    /** Number of blocks in force. */
    long countInForce() {
        Instant now = clock.instant();
        return words().stream().filter(change -> change.isInForce(now)).count();
    }

    /** The widest of the {@code meant} blocks that keep an address out now; empty when it may come in. Costs one hash for each length of prefix. */
    Optional<BlockChange> blocking(InetAddress address, Predicate<BlockChange> meant) {
        int bits = address.getAddress().length * Byte.SIZE;
        for (int prefix : prefixes) {
            BlockChange block = prefix > bits ? null : words.get(new AddressRange(address, prefix));
            if (block != null && block.isInForce(clock.instant()) && meant.test(block) && !allowed.contains(address)) {
                return Optional.of(block);
            }
        }
        return Optional.empty();
    }

    /** Forgets words whose block ended or was lifted a week ago, when the table has grown to twice what was left. */
    private void trim() {
        if (words.size() >= trimAt) {
            Instant oldest = clock.instant().minus(KEPT);
            words.values().removeIf(change -> change.until().isBefore(oldest));
            if (words.size() >= MOST_WORDS) {
                words.values().stream()
                        .sorted(Comparator.comparing((BlockChange change) -> !FailureKind.isReason(change.reason()))
                                .thenComparingLong(BlockChange::version))
                        .limit(MOST_WORDS / 4)
                        .map(change -> AddressRange.parse(change.range()))
                        .toList()
                        .forEach(words::remove);
            }
            trimAt = Math.clamp(2L * words.size(), TRIM_FROM, MOST_WORDS);
        }
    }
}
