package dev.agora.core.mime;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The first words of a message, as a list of mail shows them: at most {@value #MOST_CHARACTERS} characters (RFC 8970 §3.1). Pure. */
public final class Preview {
    private static final int MOST_CHARACTERS = 200;
    private static final int MOST_OCTETS = 16 * 1024;
    /** HTML often has many styles before its first word. */
    private static final int MOST_HTML_OCTETS = 128 * 1024;

    /** Of all texts that are tried. A sender may give a thousand that show nothing. */
    private static final int MOST_TRIED_OCTETS = 4 * MOST_HTML_OCTETS;

    private static final char GRAPHEME_JOINER = '\u034F';

    private int triedOctets;

    private Preview() {}

    /** Of the first text with words that a reader sees, also in a forwarded message; empty when there is none. */
    public static String of(MimePart part) {
        return new Preview().first(part);
    }

    private String first(MimePart part) {
        MediaType type = part.type();
        if (isText(type, "PLAIN")) {
            return words(text(part, MOST_OCTETS), true);
        }
        if (isText(type, "HTML")) {
            return words(VisibleText.withoutDescriptions(text(part, MOST_HTML_OCTETS)), false);
        }
        for (MimePart inner : shownIn(part)) {
            String words = first(inner);
            if (!words.isEmpty() || triedOctets >= MOST_TRIED_OCTETS) {
                return words;
            }
        }
        return "";
    }

    private String text(MimePart part, int mostOctets) {
        triedOctets += Math.min(part.body().size(), mostOctets);
        return PartText.of(part, mostOctets);
    }

    /** The parts in a part, attached files last; of alternatives, plain text comes first. */
    private static List<MimePart> shownIn(MimePart part) {
        boolean isChoice = part.type().subtype().equalsIgnoreCase("ALTERNATIVE");
        return Stream.concat(part.embedded().stream(), part.children().stream())
                .sorted(Comparator.comparing(
                                (MimePart inner) -> inner.structure().isAttached())
                        .thenComparing(inner -> isChoice && !isText(inner.type(), "PLAIN")))
                .toList();
    }

    private static boolean isText(MediaType type, String subtype) {
        return type.isType("TEXT") && type.subtype().equalsIgnoreCase(subtype);
    }

    /** The first words with one blank between them; where {@code mayQuote}, without lines that begin with {@code >}. */
    private static String words(String text, boolean mayQuote) {
        StringBuilder words = new StringBuilder(MOST_CHARACTERS + 1);
        boolean isLineStart = true;
        boolean isQuoted = false;
        boolean isApart = false;
        for (int at = 0; at < text.length() && words.length() <= MOST_CHARACTERS; at++) {
            char next = text.charAt(at);
            if (next == '\n' || next == '\r') {
                isLineStart = true;
                isQuoted = false;
            }
            if (isBlank(next) || ((isApart || words.isEmpty()) && isInvisible(next))) {
                isApart = true;
                continue;
            }
            isQuoted |= mayQuote && isLineStart && next == '>';
            isLineStart = false;
            if (!isQuoted) {
                words.append(isApart && !words.isEmpty() ? " " : "").append(next);
                isApart = false;
            }
        }
        return cut(words);
    }

    private static boolean isBlank(char letter) {
        return Character.isWhitespace(letter) || Character.isSpaceChar(letter) || Character.isISOControl(letter);
    }

    /** Newsletters fill the preview with such characters. Within a word they belong to its spelling. */
    private static boolean isInvisible(char letter) {
        return Character.getType(letter) == Character.FORMAT || letter == GRAPHEME_JOINER;
    }

    private static String cut(StringBuilder words) {
        if (words.length() <= MOST_CHARACTERS) {
            return words.toString();
        }
        boolean isSplit = Character.isHighSurrogate(words.charAt(MOST_CHARACTERS - 1));
        return words.substring(0, isSplit ? MOST_CHARACTERS - 1 : MOST_CHARACTERS)
                .stripTrailing();
    }
}
