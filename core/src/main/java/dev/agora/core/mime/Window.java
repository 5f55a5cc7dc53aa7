package dev.agora.core.mime;

import java.nio.ByteBuffer;

/**
 * Reads a slice through a small array. A large message is a mapped file, which checks each access, and that check costs several times what a reader does with
 * the octet. Confined to its reader.
 */
final class Window {
    static final int OCTETS = 8 * 1024;

    private final Slice slice;
    private final byte[] held;
    private final ByteBuffer view;

    /** The array holds the octets from this index to before {@link #end}. */
    private int start;

    private int end;

    Window(Slice slice) {
        this.slice = slice;
        this.held = new byte[Math.min(OCTETS, slice.size())];
        this.view = ByteBuffer.wrap(held);
    }

    int size() {
        return slice.size();
    }

    /** The octet at an index of the slice. */
    byte at(int index) {
        hold(index);
        return held[index - start];
    }

    /** Where an octet is first from an index on; {@link #size} when it is not there. */
    int indexOf(byte wanted, int from) {
        for (int index = from; index < size(); index = end) {
            hold(index);
            int found = start + ByteScan.indexOf(view, wanted, index - start, end - start);
            if (found < end) {
                return found;
            }
        }
        return size();
    }

    /** How many octets from an index on, at most {@code most}, come before a line's end or {@code stop}; fewer where the array ends. */
    int runBefore(byte stop, int from, int most) {
        hold(from);
        int first = from - start;
        int limit = first + Math.min(most, end - from);
        int at = first;
        while (at < limit && held[at] != stop && held[at] != '\r' && held[at] != '\n') {
            at++;
        }
        return at - first;
    }

    /** Copies octets of the run that {@link #runBefore} has just found. */
    void copy(int from, byte[] target, int offset, int count) {
        System.arraycopy(held, from - start, target, offset, count);
    }

    /** The sum of what a table of 256 entries gives for each octet from one index to before another. */
    long sum(int from, int to, int[] table) {
        long sum = 0;
        for (int index = from; index < to; index = end) {
            hold(index);
            sum += sum(held, index - start, Math.min(to, end) - start, table);
        }
        return sum;
    }

    private static int sum(byte[] octets, int from, int to, int[] table) {
        int sum = 0;
        for (int at = from; at < to; at++) {
            sum += table[octets[at] & 0xFF];
        }
        return sum;
    }

    private void hold(int index) {
        if (index < start || index >= end) {
            int count = Math.min(held.length, size() - index);
            slice.copy(index, held, count);
            start = index;
            end = index + count;
        }
    }
}
