package dev.agora.core.runtime;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;

/** A growing list of numbers that counts its memory in a {@link Workspace}. It grows by small arrays, so a long list is never copied. Confined to its command. */
public final class Longs {
    private static final int CHUNK = 512;

    private final Workspace workspace;
    private long[][] chunks = new long[1][];
    private int size;

    /** An empty list. */
    public Longs(Workspace workspace) {
        this.workspace = workspace;
    }

    /** Appends a number. @throws NoRoomException when the workspace is full */
    public void add(long value) {
        if (size % CHUNK == 0) {
            workspace.take((long) CHUNK * Long.BYTES);
            if (size / CHUNK == chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunks.length);
            }
            chunks[size / CHUNK] = new long[CHUNK];
        }
        size = Math.incrementExact(size);
        set(size - 1, value);
    }

    /** The number at an index, which begins at 0. */
    public long get(int index) {
        return chunks[Objects.checkIndex(index, size) / CHUNK][index % CHUNK];
    }

    /** Replaces the number at an index. */
    public void set(int index, long value) {
        chunks[Objects.checkIndex(index, size) / CHUNK][index % CHUNK] = value;
    }

    /** How many numbers it holds. */
    public int size() {
        return size;
    }

    /** A view whose elements are made when they are read. */
    public <T> List<T> view(LongFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return element.apply(Longs.this.get(index));
            }

            @Override
            public int size() {
                return size;
            }
        };
    }
}
