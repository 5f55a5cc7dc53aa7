package dev.agora.core.security;

import dev.agora.core.model.Listing;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.row.BlockChange;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;

/**
 * Holds the latest block or unblock of each range of addresses, whether it came from this node, the bus or the log. Of two for one range the later
 * one stays, so the order of arrival does not matter. Safe for all threads: changes take its lock, {@link #blocking} takes none.
 */
final class BlockTable {
    private static final int TRIM_FROM = 1024;

    /** Most automatic blocks; the oldest give way. What an administrator said is never dropped while it is in force. */
    static final int MOST_AUTOMATIC = 65_536;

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

    /** Takes a change; returns whether it was later than what was known. @throws IllegalArgumentException when its range cannot be read */
    synchronized boolean take(BlockChange change) {
        AddressRange range = AddressRange.parse(change.range());
        BlockChange before = words.get(range);
        if (before != null && !change.isAfter(before)) {
            return false;
        }
        prefixes.add(range.prefix());
        words.put(range, change);
        trim();
        return true;
    }

    /** Takes a change if its range has that {@link #state}; returns whether it did. */
    synchronized boolean takeIfInState(BlockChange change, String state) {
        return state(AddressRange.parse(change.range())).equals(state) && take(change);
    }

    /** The state of the block of exactly this range; {@link BlockChange#NO_BLOCK} when none is in force. */
    String state(AddressRange range) {
        return inForce(range).map(BlockChange::state).orElse(BlockChange.NO_BLOCK);
    }

    /** The block of exactly this range; empty when there is none now. */
    Optional<BlockChange> inForce(AddressRange range) {
        return word(range).filter(word -> word.isInForce(clock.instant()));
    }

    /** Takes changes; returns those that were later than what was known. The lock is free between two, because the applying thread needs it too. */
    List<BlockChange> takeAll(List<BlockChange> changes) {
        List<BlockChange> news = new ArrayList<>();
        for (BlockChange change : changes) {
            if (take(change)) {
                news.add(change);
            }
        }
        return news;
    }

    /** Forgets the changes of over a week ago for all ranges but {@code known}. The cluster has forgotten that it lifted them while this node was away. */
    void forgetOldBut(Set<String> known) {
        Instant oldest = clock.instant().minus(BlockChange.KEPT);
        words.values().removeIf(change -> change.saidAt().isBefore(oldest) && !known.contains(change.range()));
    }

    /**
     * A version later than that of a range's last change: the clock's time, or one more than that version where clocks differ. Only changes of one range
     * are ever compared, so a clock that is ahead moves the versions of the ranges that its node changed, and no others.
     */
    synchronized long nextVersion(AddressRange range) {
        BlockChange last = words.get(range);
        long now = BlockChange.versionAt(clock.instant());
        return last == null ? now : Math.max(last.version() + 1, now);
    }

    /** The last change of a range; empty when none is known. */
    synchronized Optional<BlockChange> word(AddressRange range) {
        return Optional.ofNullable(words.get(range));
    }

    /** Number of ranges held. */
    synchronized int size() {
        return words.size();
    }

    /** A page of the blocks in force whose range or reason has a text, or whose range overlaps the one that the text is; in ascending order of their range's text. */
    Listing<BlockChange> inForce(Listing.Request request) {
        Instant now = clock.instant();
        TreeMap<String, BlockChange> first = new TreeMap<>();
        Optional<AddressRange> named = AddressRange.find(request.text());
        for (Map.Entry<AddressRange, BlockChange> word : words.entrySet()) {
            BlockChange change = word.getValue();
            boolean isWanted = change.isInForce(now)
                    && change.range().compareTo(request.from()) >= 0
                    && (request.matches(change.range())
                            || request.matches(change.reason())
                            || named.filter(word.getKey()::overlaps).isPresent());
            if (isWanted) {
                first.put(change.range(), change);
            }
            if (first.size() > request.limit() + 1) {
                first.pollLastEntry();
            }
        }
        return new Listing<>(
                first.values().stream().limit(request.limit()).toList(),
                first.size() > request.limit() ? Optional.of(first.lastKey()) : Optional.empty());
    }

    /** Number of blocks in force. */
    long countInForce() {
        Instant now = clock.instant();
        return words.values().stream().filter(change -> change.isInForce(now)).count();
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

    /** Forgets ranges whose block ended or was lifted a week ago, and old automatic blocks, when the table has doubled or may have too many of those. */
    private void trim() {
        if (words.size() < trimAt) {
            return;
        }
        Instant oldest = clock.instant().minus(BlockChange.KEPT);
        words.values().removeIf(change -> change.until().isBefore(oldest));
        List<Map.Entry<AddressRange, BlockChange>> automatic = words.entrySet().stream()
                .filter(word -> FailureKind.isReason(word.getValue().reason()))
                .sorted(Comparator.comparingLong(word -> word.getValue().version()))
                .toList();
        int others = words.size() - automatic.size();
        int surplus = Math.max(0, automatic.size() - MOST_AUTOMATIC / 4 * 3);
        automatic.subList(0, surplus).forEach(word -> words.remove(word.getKey()));
        trimAt = Math.clamp(2L * words.size(), TRIM_FROM, others + MOST_AUTOMATIC);
    }
}
