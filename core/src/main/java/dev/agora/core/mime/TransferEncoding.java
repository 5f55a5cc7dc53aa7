package dev.agora.core.mime;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Removes transfer encodings leniently (RFC 2045 §6); what comes out is never larger than what goes in. */
final class TransferEncoding {
    private static final int[] BASE64 = base64();

    private TransferEncoding() {}

    static boolean isKnown(String encoding) {
        return Set.of("7BIT", "8BIT", "BINARY", "BASE64", "QUOTED-PRINTABLE").contains(encoding);
    }

    /** The first {@code most} octets; empty when the encoding is not known. */
    static Optional<Slice> decode(String encoding, Slice body, int most) {
        return switch (encoding) {
            case "7BIT", "8BIT", "BINARY" -> Optional.of(body.first(most));
            case "BASE64" -> Optional.of(base64(body, most));
            case "QUOTED-PRINTABLE" -> Optional.of(quotedPrintable(body, most));
            default -> Optional.empty();
        };
    }

    /** Size of the whole body without its encoding; with it when that is not known. Holds nothing of it. */
    static int decodedOctets(String encoding, Slice body) {
        return switch (encoding) {
            case "BASE64" -> base64Octets(body);
            case "QUOTED-PRINTABLE" -> quotedPrintable(body, Integer.MAX_VALUE, null);
            default -> body.size();
        };
    }

    private static int base64Octets(Slice body) {
        long letters = 0;
        for (int at = 0; at < body.size() && body.at(at) != '='; at++) {
            letters += BASE64[body.at(at) & 0xFF] >= 0 ? 1 : 0;
        }
        return (int) (letters * 6 / 8);
    }

    static Slice base64(Slice body, int most) {
        byte[] out = new byte[Math.min(most, body.size() / 4 * 3 + 3)];
        int size = 0;
        int bits = 0;
        int held = 0;
        for (int at = 0; at < body.size() && size < out.length && body.at(at) != '='; at++) {
            int value = BASE64[body.at(at) & 0xFF];
            if (value >= 0) {
                held = (held << 6 | value) & 0xFFFF;
                bits += 6;
                if (bits >= 8) {
                    bits -= 8;
                    out[size++] = (byte) (held >> bits);
                }
            }
        }
        return Slice.of(out).first(size);
    }

    static Slice quotedPrintable(Slice body, int most) {
        byte[] out = new byte[Math.min(most, body.size())];
        return Slice.of(out).first(quotedPrintable(body, out.length, out));
    }

    /** Decodes at most {@code most} octets into {@code out}, or only counts them when that is null; returns how many there are. */
    private static int quotedPrintable(Slice body, int most, byte @Nullable [] out) {
        int end = body.size();
        int size = 0;
        int at = 0;
        while (at < end && size < most) {
            byte octet = body.at(at);
            if (isBlank(octet)) {
                int next = endOfBlanks(body, at);
                int kept = isLineEnd(body, next) ? 0 : Math.min(next - at, most - size);
                if (out != null) {
                    body.copy(at, out, size, kept);
                }
                size += kept;
                at = next;
            } else if (octet == '=' && endOfSoftBreak(body, at) > at) {
                at = endOfSoftBreak(body, at);
            } else {
                int escaped = octet == '=' ? escaped(body, at) : -1;
                if (out != null) {
                    out[size] = escaped < 0 ? octet : (byte) escaped;
                }
                size++;
                at += escaped < 0 ? 1 : 3;
            }
        }
        return size;
    }

    private static boolean isBlank(byte octet) {
        return octet == ' ' || octet == '\t';
    }

    private static int endOfBlanks(Slice in, int at) {
        int next = at;
        while (next < in.size() && isBlank(in.at(next))) {
            next++;
        }
        return next;
    }

    /** Whether a line ends here: blanks before it were added on the way (RFC 2045 §6.7). */
    private static boolean isLineEnd(Slice in, int at) {
        return at == in.size() || in.at(at) == '\r' || in.at(at) == '\n';
    }

    /** Where the next line begins when the {@code =} at {@code at} is the last of its line; else {@code at}. */
    private static int endOfSoftBreak(Slice in, int at) {
        int line = at + 1;
        while (line < in.size() && (isBlank(in.at(line)) || in.at(line) == '\r')) {
            line++;
        }
        return line >= in.size() || in.at(line) == '\n' ? Math.min(in.size(), line + 1) : at;
    }

    /** The octet whose two digits stand behind the {@code =} at {@code at}; -1 when there are none. */
    private static int escaped(Slice in, int at) {
        int high = at + 1 < in.size() ? Character.digit(in.at(at + 1), 16) : -1;
        int low = at + 2 < in.size() ? Character.digit(in.at(at + 2), 16) : -1;
        return high < 0 || low < 0 ? -1 : high << 4 | low;
    }

    private static int[] base64() {
        int[] values = new int[256];
        Arrays.fill(values, -1);
        String alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
        for (int index = 0; index < alphabet.length(); index++) {
            values[alphabet.charAt(index)] = index;
        }
        return values;
    }
}
