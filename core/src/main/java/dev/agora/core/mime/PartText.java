package dev.agora.core.mime;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes a text part as a mail program shows it. Pure. */
public final class PartText {
    /** WHATWG HTML §13.2.3.2. */
    private static final int PRESCAN_OCTETS = 1024;

    private static final Pattern META = Pattern.compile("(?i)<meta\\s[^<>]*?charset=[\"']?([\\w-]++)");

    /** A line that goes on in the next one; quoted lines and the line above a signature stay. RFC 3676 §4.2, §4.3. */
    private static final Pattern SOFT_BREAK = Pattern.compile("(?m)^(?!>|-- $)(.*) \r?\n(?!>)");

    private PartText() {}

    /** The text of a part's first octets. Words that its sender's program has broken over lines are whole again. */
    public static String of(MimePart part, int mostOctets) {
        Slice octets = part.readable(mostOctets);
        String text = DecodedText.ofBody(octets, charset(part.type(), octets));
        return part.type().parameter("delsp").equalsIgnoreCase("yes")
                ? SOFT_BREAK.matcher(text).replaceAll("$1")
                : text;
    }

    /** The charset that the type names. Without one, HTML that is not UTF-8 may name its own. Empty when none is named. */
    public static String charset(MediaType type, Slice octets) {
        String named = type.parameter("charset");
        if (!named.isEmpty() || !type.subtype().equalsIgnoreCase("HTML")) {
            return named;
        }
        Matcher meta = META.matcher(octets.first(PRESCAN_OCTETS).toString());
        // A charset in which the tag itself reads otherwise could hide markup from a filter.
        boolean fits = meta.find()
                && !Utf7.isNamed(meta.group(1))
                && DecodedText.ofBody(DecodedText.slice(meta.group()), meta.group(1))
                        .equals(meta.group())
                && DecodedText.isMostlyUnreadable(new String(octets.toByteArray(), StandardCharsets.UTF_8));
        return fits ? meta.group(1) : "";
    }
}
