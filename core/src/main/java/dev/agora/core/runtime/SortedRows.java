package dev.agora.core.runtime;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/**
 * Sorts many rows without an object for each. A row is a sequence of keys, written one after another as words of 64 bits that compare as the keys do. All
 * rows have keys of the same kinds in the same order. A row takes 16 octets and its keys. Each method throws {@link NoRoomException} when the workspace is
 * full. Confined to its command.
 */
public final class SortedRows {
    private static final int ROWS_OF_A_TURN = 1024;

    private final Workspace workspace;
    private final Longs words;

    /** Where each row begins among the words, and where the last one ends. */
    private final Longs starts;

    /** No rows yet. */
    public SortedRows(Workspace workspace) {
        this.workspace = workspace;
        this.words = new Longs(workspace);
        this.starts = new Longs(workspace);
        starts.add(0);
    }

    /** Adds a key to the present row. */
    public void number(long key, boolean isReversed) {
        words.add(isReversed ? ~key : key);
    }

    /** Adds a key that compares by its octets in UTF-8 (RFC 5051 §2). */
    public void text(String key, boolean isReversed) {
        byte[] octets = key.getBytes(StandardCharsets.UTF_8);
        // UTF-8 has no octet 0xFF, so each can be raised by one. A zero then ends the text, before any longer text.
        for (int from = 0; from <= octets.length; from += Long.BYTES) {
            long word = 0;
            for (int at = from; at < from + Long.BYTES; at++) {
                word = (word << Byte.SIZE) | (at < octets.length ? Byte.toUnsignedInt(octets[at]) + 1 : 0);
            }
            number(word ^ Long.MIN_VALUE, isReversed);
        }
    }

    /** Ends the present row with a last key, which names the row and decides between equal ones. */
    public void end(long id) {
        words.add(id);
        starts.add(words.size());
    }

    /** A number of a row, counted from its end: 0 is its id, and 1 the key before that. */
    public long fromEnd(int row, int place) {
        return words.get((int) starts.get(row + 1) - 1 - place);
    }

    /** The rows in their order, each by the number of rows that were added before it. */
    public int[] order() {
        int count = starts.size() - 1;
        workspace.take(2L * Integer.BYTES * count);
        int[] source = IntStream.range(0, count).toArray();
        int[] target = new int[count];
        // A merge sort: the JDK sorts no array of int by a comparator.
        for (int width = 1; width < count; width *= 2) {
            for (int from = 0; from < count; from += 2 * width) {
                if (from % ROWS_OF_A_TURN == 0) {
                    Turns.next();
                }
                merge(source, target, from, Math.min(count, from + width), Math.min(count, from + 2 * width));
            }
            int[] merged = target;
            target = source;
            source = merged;
        }
        workspace.release((long) Integer.BYTES * count);
        return source;
    }

    private void merge(int[] source, int[] target, int from, int middle, int end) {
        int left = from;
        int right = middle;
        for (int at = from; at < end; at++) {
            boolean takesLeft = right == end || (left < middle && compare(source[left], source[right]) <= 0);
            target[at] = takesLeft ? source[left++] : source[right++];
        }
    }

    private int compare(int row, int other) {
        int end = (int) starts.get(row + 1);
        int difference = 0;
        for (int at = (int) starts.get(row), beside = (int) starts.get(other); at < end && difference == 0; at++) {
            difference = Long.compare(words.get(at), words.get(beside++));
        }
        return difference;
    }
}
