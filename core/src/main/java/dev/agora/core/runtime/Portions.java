package dev.agora.core.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Gathers items that come one by one, and hands them on in portions until the taker has enough. Confined to one thread.
 *
 * @param <T> an item
 */
public final class Portions<T> {
    private final int size;
    private final Predicate<List<T>> taker;
    private List<T> waiting = new ArrayList<>();
    private int weight;
    private boolean goesOn = true;

    /** {@code taker} gets up to {@code size} items, which it may keep, and returns whether it wants more. */
    public Portions(int size, Predicate<List<T>> taker) {
        this.size = size;
        this.taker = taker;
    }

    /** Adds an item; returns whether more are wanted. */
    public boolean add(T item) {
        return add(item, 1);
    }

    /** The same for a large item, which counts as so many. */
    public boolean add(T item, int countsAs) {
        waiting.add(item);
        weight += countsAs;
        return weight < size ? goesOn : flush();
    }

    /** Hands on what waits; returns whether more are wanted. */
    public boolean flush() {
        List<T> portion = waiting;
        waiting = new ArrayList<>();
        weight = 0;
        goesOn = goesOn && (portion.isEmpty() || taker.test(portion));
        return goesOn;
    }
}
