package dev.agora.core.mime;

import java.util.Optional;
import java.util.Set;

/** Removes transfer encodings leniently (RFC 2045 §6); what comes out is never larger than what goes in. */
final class TransferEncoding {
    /** No more than callers count for each part that they hold. */
    private static final int MOST_IN_MEMORY = 64 * 1024;

    private TransferEncoding() {}

    static boolean isKnown(String encoding) {
        return Set.of("7BIT", "8BIT", "BINARY", "BASE64", "QUOTED-PRINTABLE").contains(encoding);
    }

    static boolean changesOctets(String encoding) {
        return encoding.equals("BASE64") || encoding.equals("QUOTED-PRINTABLE");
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

    /** All {@code octets} of a body; a large one is decoded while it is read. An old summary may count less Base64 than is read today. Empty when the encoding is not known. */
    static Optional<Slice> decodeAll(String encoding, Slice body, int octets) {
        boolean isBase64 = encoding.equals("BASE64");
        return body.size() > MOST_IN_MEMORY && changesOctets(encoding)
                ? Optional.of(Slice.of(new DecodedBytes(body, isBase64, octets), 0, octets))
                : decode(encoding, body, isBase64 ? octets : Integer.MAX_VALUE);
    }

    /** Size of the whole body without its encoding; with it when that is not known. Holds nothing of it. */
    static int decodedOctets(String encoding, Slice body) {
        return switch (encoding) {
            case "BASE64" -> Decoder.base64Octets(body);
            case "QUOTED-PRINTABLE" -> new Decoder(body, false).read(null, 0, Integer.MAX_VALUE);
            default -> body.size();
        };
    }

    static Slice base64(Slice body, int most) {
        byte[] out = new byte[Math.min(most, body.size() / 4 * 3 + 3)];
        return Slice.of(out).first(new Decoder(body, true).read(out, 0, out.length));
    }

    static Slice quotedPrintable(Slice body, int most) {
        byte[] out = new byte[Math.min(most, body.size())];
        return Slice.of(out).first(new Decoder(body, false).read(out, 0, out.length));
    }
}
