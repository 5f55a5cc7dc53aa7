package dev.agora.core.store.row;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of flags over a list that is sorted already. Each row that is read has one, and a tree would compare each long keyword with ten others. Made
 * by {@link Flags}; safe for all threads.
 */
final class FlagSet extends AbstractSet<String> implements SortedSet<String>, Comparable<FlagSet> {
    /** Part of the store's format: rows hold their flags in this order, and are read without sorting. */
    static final Comparator<String> ORDER = String.CASE_INSENSITIVE_ORDER;

    private final List<String> flags;

    /** The flags must ascend in {@link #ORDER}, and no two may be equal in it. */
    FlagSet(List<String> flags) {
        this.flags = List.copyOf(flags);
    }

    @Override
    public boolean contains(@Nullable Object flag) {
        return flag instanceof String name && Collections.binarySearch(flags, name, ORDER) >= 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FlagSet set ? compareTo(set) == 0 : super.equals(other);
    }

    /** A user can give many sets one hash. A hash table needs an order to find one among them without looking at all. */
    @Override
    public int compareTo(FlagSet other) {
        int order = Integer.compare(size(), other.size());
        for (int index = 0; order == 0 && index < size(); index++) {
            String flag = flags.get(index);
            order = flag.equals(other.flags.get(index)) ? 0 : ORDER.compare(flag, other.flags.get(index));
        }
        return order;
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    @Override
    public Iterator<String> iterator() {
        return flags.iterator();
    }

    @Override
    public int size() {
        return flags.size();
    }

    @Override
    public Comparator<String> comparator() {
        return ORDER;
    }

    @Override
    public String first() {
        return flags.getFirst();
    }

    @Override
    public String last() {
        return flags.getLast();
    }

    @Override
    public SortedSet<String> subSet(String from, String to) {
        return tree().subSet(from, to);
    }

    @Override
    public SortedSet<String> headSet(String to) {
        return tree().headSet(to);
    }

    @Override
    public SortedSet<String> tailSet(String from) {
        return tree().tailSet(from);
    }

    private SortedSet<String> tree() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(this));
    }
}
