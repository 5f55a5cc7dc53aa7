package dev.agora.core.mime;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Octets of a message without a copy of them: a range of bytes that nobody changes. */
public final class Slice {
    private final ByteSource bytes;
    private final int start;
    private final int end;

    private Slice(ByteSource bytes, int start, int end) {
        this.bytes = bytes;
        this.start = start;
        this.end = end;
    }

    /** The octets from {@code start} to before {@code end}. */
    static Slice of(ByteSource bytes, int start, int end) {
        if (start < 0 || end < start || end > bytes.size()) {
            throw new IllegalArgumentException("no range " + start + " to " + end + " in " + bytes.size() + " octets");
        }
        return new Slice(bytes, start, end);
    }

    /** All octets of an array. */
    public static Slice of(byte[] array) {
        return of(MessageBytes.of(array));
    }

    /** All octets of a message. */
    public static Slice of(MessageBytes bytes) {
        return new Slice(bytes, 0, bytes.size());
    }

    /** Number of octets. */
    public int size() {
        return end - start;
    }

    /** Whether they are in memory, so that {@link #view()} is to be had. */
    public boolean isInMemory() {
        return bytes instanceof MessageBytes message && message.isInMemory();
    }

    /** A view of octets that are in memory. */
    public ByteBuffer view() {
        if (!(bytes instanceof MessageBytes message)) {
            throw new IllegalStateException("the octets are not in memory");
        }
        return message.view(start, size());
    }

    /** The octets as a message of their own; empty when they are decoded while they are read, and so need a copy for that. */
    public Optional<MessageBytes> asMessage() {
        return bytes instanceof MessageBytes message ? Optional.of(message.range(start, end)) : Optional.empty();
    }

    /** The first octets, at most {@code most}. */
    public Slice first(int most) {
        return new Slice(bytes, start, start + Math.min(size(), most));
    }

    /** At most {@code length} octets from {@code offset} on; none when it lies behind the end. */
    public Slice range(long offset, long length) {
        long from = Math.min(size(), offset);
        long to = Math.min(size(), from + Math.min(length, size()));
        return new Slice(bytes, start + (int) from, start + (int) to);
    }

    /** A copy of the octets. */
    public byte[] toByteArray() {
        return toByteArray(0, size());
    }

    /** A copy of {@code count} octets from an index on. */
    public byte[] toByteArray(int from, int count) {
        byte[] copy = new byte[count];
        copy(from, copy, count);
        return copy;
    }

    /** Copies {@code count} octets from an index on to the beginning of an array. */
    void copy(int from, byte[] target, int count) {
        bytes.copy(start + from, target, 0, count);
    }

    /** Each octet a character. */
    @Override
    public String toString() {
        return new String(toByteArray(), StandardCharsets.ISO_8859_1);
    }
}
