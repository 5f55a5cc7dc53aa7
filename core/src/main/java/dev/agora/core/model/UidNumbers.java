package dev.agora.core.model;

import java.util.Arrays;
import java.util.function.ToIntFunction;

/**
 * The message numbers of many UIDs that come in any order. {@link UidSet#numberOf} counts all gaps before each UID, which an old mailbox has by the thousand. This
 * takes eight octets for each gap, and counts them once. Confined to its command.
 */
public final class UidNumbers {
    /** For fewer UIDs a table does not pay. */
    private static final int MANY = 256;

    /** The first UID of each run of neighbours, shifted so that signed order is theirs, and its number. */
    private int[] firsts = new int[1];

    private int[] numbers = new int[1];
    private int runs;
    private int next = 1;

    private UidNumbers() {}

    /** What {@code all.numberOf} returns, for a caller that will ask so many {@code times}. */
    public static ToIntFunction<Uid> of(UidSet all, int times) {
        if (times < MANY) {
            return all::numberOf;
        }
        UidNumbers table = new UidNumbers();
        all.forEachRun(table::add);
        return uid -> all.contains(uid) ? table.numberOf(uid) : 0;
    }

    private void add(long first, long last) {
        if (runs == firsts.length) {
            firsts = Arrays.copyOf(firsts, 2 * runs);
            numbers = Arrays.copyOf(numbers, 2 * runs);
        }
        firsts[runs] = shifted(first);
        numbers[runs++] = next;
        next += (int) (last - first + 1);
    }

    private int numberOf(Uid uid) {
        int found = Arrays.binarySearch(firsts, 0, runs, shifted(uid.value()));
        int run = found >= 0 ? found : -found - 2;
        return numbers[run] + (shifted(uid.value()) - firsts[run]);
    }

    private static int shifted(long uid) {
        return (int) (uid + Integer.MIN_VALUE);
    }
}
