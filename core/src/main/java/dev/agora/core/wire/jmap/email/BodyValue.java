package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.mime.PartText;
import dev.agora.core.mime.Slice;
import dev.agora.core.mime.Utf7;
import dev.agora.core.wire.jmap.call.Json;
import java.util.Optional;
import java.util.stream.IntStream;

/** The text of a part (RFC 8621 §4.1.4, EmailBodyValue). Pure. */
final class BodyValue {
    private static final int MOST_OCTETS = 10_000_000;

    /** A part up to this size is decoded whole, whatever the client asks for. */
    private static final int LEAST_OCTETS = 128 * 1024;

    /** A line break in UTF-32 takes so many octets, and becomes one. */
    private static final int MOST_SHRINKING = 8;

    private static final int LONGEST_CHARACTER = 4;

    private BodyValue() {}

    /** About how much memory {@link #of} needs at once: the octets, and their text twice. */
    static long workingOctets(PartStructure part, long most) {
        return 4L * Math.min(part.decodedOctets(), needed(most));
    }

    private static int needed(long most) {
        return most > 0
                ? Math.clamp(MOST_SHRINKING * Math.min(most, MOST_OCTETS), LEAST_OCTETS, MOST_OCTETS)
                : MOST_OCTETS;
    }

    /** The text of a part, of which at most {@code most} octets in UTF-8 are given; 0 for no limit of the client. */
    static ObjectNode of(MimePart part, long most) {
        int needed = needed(most);
        boolean isWhole = part.structure().decodedOctets() <= needed;
        Optional<Slice> decoded = part.decoded(needed);
        Slice octets = decoded.orElseGet(() -> part.body().first(needed));
        String charset = PartText.charset(part.type(), octets);
        // RFC 8621 §9.1: UTF-7 can hide markup from the filter that checked the message.
        boolean isWithheld = Utf7.isNamed(charset) && !part.type().subtype().equalsIgnoreCase("PLAIN");
        String text = DecodedText.ofBody(octets, isWithheld ? "" : charset).replace("\r\n", "\n");
        int limit = (int) (most > 0 ? Math.min(most, MOST_OCTETS) : MOST_OCTETS);
        String cut = cut(text, limit, part.type().subtype().equalsIgnoreCase("HTML"));
        return Json.object()
                .put("value", DecodedText.whole(cut))
                .put("isEncodingProblem", decoded.isEmpty() || isWithheld || !isClean(octets, charset, isWhole))
                .put("isTruncated", cut.length() < text.length() || !isWhole);
    }

    /** The beginning of a part may end within a character. */
    private static boolean isClean(Slice octets, String charset, boolean isWhole) {
        return IntStream.range(0, isWhole ? 1 : LONGEST_CHARACTER)
                .anyMatch(dropped -> DecodedText.isClean(octets.first(Math.max(0, octets.size() - dropped)), charset));
    }

    /** Cuts between characters, and not within a tag. */
    private static String cut(String text, int most, boolean isHtml) {
        int octets = 0;
        int at = 0;
        while (at < text.length()) {
            int letter = text.codePointAt(at);
            octets += letter < 0x80 ? 1 : letter < 0x800 ? 2 : letter < 0x10000 ? 3 : 4;
            if (octets > most) {
                String cut = text.substring(0, at);
                int tag = isHtml ? cut.lastIndexOf('<') : -1;
                return tag > cut.lastIndexOf('>') ? cut.substring(0, tag) : cut;
            }
            at += Character.charCount(letter);
        }
        return text;
    }
}
