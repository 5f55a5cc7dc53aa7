package dev.agora.core.mime;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Removes Base64 or quoted-printable from a body, leniently and piece by piece (RFC 2045 §6.7, §6.8). Confined to its reader. */
final class Decoder {
    private static final int LONGEST_BASE64_LINE = 76;
    private static final int[] BASE64 = alphabet();

    /** How many bits each octet of Base64 carries. */
    private static final int[] BITS =
            Arrays.stream(BASE64).map(value -> value < 0 ? 0 : 6).toArray();

    private final Window body;
    private final boolean isBase64;
    private int next;
    /** Base64: the last {@code bits} bits of {@code held} are read and not given yet. */
    private int held;

    private int bits;
    /** Quoted-printable: the blanks before this index belong to the text. */
    private int endOfKeptBlanks;

    Decoder(Slice body, boolean isBase64) {
        this.body = new Window(body);
        this.isBase64 = isBase64;
    }

    /** The size of a body in Base64 once it is decoded. */
    static int base64Octets(Slice body) {
        Window all = new Window(body);
        long octets = 0;
        int chunk = 0;
        while (chunk < all.size()) {
            int padding = all.indexOf((byte) '=', chunk);
            octets += all.sum(chunk, padding, BITS) / Byte.SIZE;
            chunk = nextChunk(all, padding);
        }
        return (int) octets;
    }

    /**
     * Where Base64 goes on behind its padding; the end of the body when it does not. Some programs encode each line or each part of a text by itself. Others add a
     * footer in plain text, so the rest of the line or the next one must be nothing but Base64.
     */
    private static int nextChunk(Window in, int padding) {
        int start = padding;
        while (start < in.size() && in.at(start) == '=') {
            start++;
        }
        start = Math.max(start, endOfSoftBreak(in, start - 1));
        int end = start;
        while (end < in.size()
                && end - start < LONGEST_BASE64_LINE
                && (in.at(end) == '=' || BASE64[in.at(end) & 0xFF] >= 0)) {
            end++;
        }
        return end > start && (end - start) % 4 == 0 && isLineEnd(in, end) ? start : in.size();
    }

    /** Decodes the next octets, at most {@code most}, into {@code out}, or passes over them when that is null; returns how many there were. */
    int read(byte @Nullable [] out, int offset, int most) {
        return isBase64 ? base64(out, offset, most) : quotedPrintable(out, offset, most);
    }

    private int base64(byte @Nullable [] out, int offset, int most) {
        int size = 0;
        for (; next < body.size() && size < most; next++) {
            byte letter = body.at(next);
            if (letter == '=') {
                next = nextChunk(body, next) - 1;
                bits = 0;
            }
            int value = BASE64[letter & 0xFF];
            if (value >= 0) {
                held = (held << 6 | value) & 0xFFFF;
                bits += 6;
            }
            if (bits >= 8) {
                bits -= 8;
                if (out != null) {
                    out[offset + size] = (byte) (held >> bits);
                }
                size++;
            }
        }
        return size;
    }

    private int quotedPrintable(byte @Nullable [] out, int offset, int most) {
        int size = 0;
        while (next < body.size() && size < most) {
            byte octet = body.at(next);
            if (octet > ' ' && octet != '=') {
                size += literals(out, offset + size, most - size);
            } else if (isBlank(octet) && next >= endOfKeptBlanks) {
                endOfKeptBlanks = endOfBlanks(body, next);
                next = isLineEnd(body, endOfKeptBlanks) ? endOfKeptBlanks : next;
            } else if (octet == '=' && endOfSoftBreak(body, next) > next) {
                next = endOfSoftBreak(body, next);
            } else {
                int escaped = octet == '=' ? escaped(body, next) : -1;
                if (out != null) {
                    out[offset + size] = escaped < 0 ? octet : (byte) escaped;
                }
                size++;
                next += escaped < 0 ? 1 : 3;
            }
        }
        return size;
    }

    /** Takes a run of octets that stand for themselves, and returns its length. The run begins and ends with an octet that is no blank. */
    private int literals(byte @Nullable [] out, int offset, int most) {
        int count = body.runBefore((byte) '=', next, most);
        while (isBlank(body.at(next + count - 1))) {
            count--;
        }
        if (out != null) {
            body.copy(next, out, offset, count);
        }
        next += count;
        return count;
    }

    private static boolean isBlank(byte octet) {
        return octet == ' ' || octet == '\t';
    }

    private static int endOfBlanks(Window in, int at) {
        int next = at;
        while (next < in.size() && isBlank(in.at(next))) {
            next++;
        }
        return next;
    }

    /** Whether a line ends here: blanks before it were added on the way (RFC 2045 §6.7). */
    private static boolean isLineEnd(Window in, int at) {
        return at == in.size() || in.at(at) == '\r' || in.at(at) == '\n';
    }

    /** Where the next line begins when the {@code =} at {@code at} is the last of its line; else {@code at}. */
    private static int endOfSoftBreak(Window in, int at) {
        int line = at + 1;
        while (line < in.size() && (isBlank(in.at(line)) || in.at(line) == '\r')) {
            line++;
        }
        return line >= in.size() || in.at(line) == '\n' ? Math.min(in.size(), line + 1) : at;
    }

    /** The octet whose two digits stand behind the {@code =} at {@code at}; -1 when there are none. */
    private static int escaped(Window in, int at) {
        int high = at + 1 < in.size() ? Character.digit(in.at(at + 1), 16) : -1;
        int low = at + 2 < in.size() ? Character.digit(in.at(at + 2), 16) : -1;
        return high < 0 || low < 0 ? -1 : high << 4 | low;
    }

    private static int[] alphabet() {
        int[] values = new int[256];
        Arrays.fill(values, -1);
        String alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
        for (int index = 0; index < alphabet.length(); index++) {
            values[alphabet.charAt(index)] = index;
        }
        return values;
    }
}
