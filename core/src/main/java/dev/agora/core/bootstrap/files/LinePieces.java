package dev.agora.core.bootstrap.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The lines of a file, one after another; a line that is longer than the buffer comes in pieces. A file ends where it cannot be read any further. */
final class LinePieces {
    private static final int BUFFER_BYTES = 64 * 1024;
    /** How far {@link #ahead} looks. */
    private static final int MOST_AHEAD = 128 * 1024 * 1024;

    private final InputStream input;
    private byte[] buffer = new byte[BUFFER_BYTES];
    private int from;
    private int length;
    private int filled;
    private long offset;
    private boolean isBegin = true;
    private Optional<IOException> failure = Optional.empty();

    LinePieces(InputStream input) {
        this.input = input;
    }

    /** Goes to the next piece; false at the end of the file. */
    boolean next() {
        if (length > 0) {
            isBegin = isEnd();
            from += length;
            offset += length;
        }
        int end = find(from);
        while (end < 0) {
            int searched = filled - from;
            end = fill() ? find(from + searched) : filled;
        }
        length = end - from;
        return length > 0;
    }

    /** Up to {@code count} octets that lie {@code distance} behind the piece, a character for each; empty when the file ends before that place, or it is too far. */
    Optional<String> ahead(long distance, int count) {
        if (distance > MOST_AHEAD) {
            return Optional.empty();
        }
        int begin = length + (int) distance;
        do {
            if (filled - from == buffer.length && buffer.length < begin + count) {
                buffer = Arrays.copyOf(buffer, 2 * buffer.length);
            }
        } while (filled - from < begin + count && fill());
        int there = Math.min(count, filled - from - begin);
        return there < 0
                ? Optional.empty()
                : Optional.of(new String(buffer, from + begin, there, StandardCharsets.ISO_8859_1));
    }

    /** Reads more; false at the end of the file, and when the buffer is full. */
    private boolean fill() {
        if (from > 0) {
            System.arraycopy(buffer, from, buffer, 0, filled - from);
            filled -= from;
            from = 0;
        }
        if (filled == buffer.length || failure.isPresent()) {
            return false;
        }
        try {
            int read = input.read(buffer, filled, Math.min(BUFFER_BYTES, buffer.length - filled));
            filled += Math.max(0, read);
            return read >= 0;
        } catch (IOException failed) {
            failure = Optional.of(failed);
            return false;
        }
    }

    /** Why the file ended early, if it did. */
    Optional<IOException> failure() {
        return failure;
    }

    /** Behind the next LF; -1 when there is none. */
    private int find(int searched) {
        for (int at = searched; at < filled; at++) {
            if (buffer[at] == '\n') {
                return at + 1;
            }
        }
        return -1;
    }

    /** Where the piece begins in the file. */
    long offset() {
        return offset;
    }

    /** Whether the line ends here. */
    boolean isEnd() {
        return buffer[from + length - 1] == '\n';
    }

    /** Whether the piece is an empty line. */
    boolean isBlank() {
        return isBegin && isEnd() && (length == 1 || (length == 2 && buffer[from] == '\r'));
    }

    /** Whether a line begins here with this text, after any number of {@code >}. */
    boolean startsWith(String text, int quotes) {
        boolean starts = isBegin && length >= quotes + text.length();
        for (int at = 0; starts && at < text.length(); at++) {
            starts = buffer[from + quotes + at] == text.charAt(at);
        }
        return starts;
    }

    /** How many {@code >} the line begins with. */
    int quotes() {
        int quotes = 0;
        while (isBegin && quotes < length && buffer[from + quotes] == '>') {
            quotes++;
        }
        return quotes;
    }

    /** The piece, a character for each octet. */
    String text() {
        return new String(buffer, from, length, StandardCharsets.ISO_8859_1);
    }

    byte[] bytes() {
        return buffer;
    }

    int from() {
        return from;
    }

    int length() {
        return length;
    }
}
