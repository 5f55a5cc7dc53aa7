package dev.agora.core.model;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Changes the case and the normal form of a stranger's text, in a time that follows its length. The JDK's own ways take the square of it for some
 * letters: hours for a million of {@code Σ}. Texts of up to {@value #SHORT} characters come out exactly as from the JDK, unless a word has more than
 * {@value #MOST_SIGMAS} of that letter. Pure. See ADR 80.
 */
public final class LinearText {
    private static final int SHORT = 1024;
    private static final int PIECE = 256;

    /** No language has so many marks in a row (UAX #15 §13), and the JDK sorts them by insertion. */
    private static final int MOST_MARKS = 32;

    private static final int FIRST_MARK = 0x300;
    /** For a longer text, {@link String#contains} may take as long as for so many searches. */
    private static final int SHORT_SEARCH = 32;

    /** Between two blanks. For each the JDK goes through its word, so a thousand take a tenth of a second. */
    private static final int MOST_SIGMAS = 16;

    private LinearText() {}

    /** In small letters. In a long text, or one that heaps them in a word, {@code Σ} becomes {@code σ} also at the end of a word. */
    public static String lower(String text) {
        String plain = text.length() <= SHORT && !heapsSigmas(text)
                ? text
                : text.replace('Σ', 'σ').replace("İ", "i\u0307");
        return plain.toLowerCase(Locale.ROOT);
    }

    /** Without the second dot that {@link #lower} leaves on the i of a Turkish {@code İ}. */
    public static String undotted(String lowered) {
        return lowered.replace("i\u0307", "i");
    }

    private static boolean heapsSigmas(String text) {
        int inWord = 0;
        for (int at = text.indexOf('Σ'); at >= 0 && at < text.length() && inWord <= MOST_SIGMAS; at++) {
            if (text.charAt(at) == ' ') {
                inWord = 0;
            } else if (text.charAt(at) == 'Σ') {
                inWord++;
            }
        }
        return inWord > MOST_SIGMAS;
    }

    /** In capitals. */
    public static String upper(String text) {
        return inPieces(text, piece -> piece.toUpperCase(Locale.ROOT));
    }

    /** With letters and their accents as one character, where Unicode has one (NFC). */
    public static String composed(String text) {
        // Most mail is within Latin-1, which is always composed (UAX #15).
        return isWithin(StandardCharsets.ISO_8859_1, text) ? text : normalized(text, Normalizer.Form.NFC);
    }

    /** Whether a charset has all characters of a text. For US-ASCII and Latin-1 the JDK copies and compares many at a time, which is quicker than a loop. */
    public static boolean isWithin(Charset charset, String text) {
        return text.equals(new String(text.getBytes(charset), charset));
    }

    /** In a normal form of UAX #15. In a long text, a heap of more than {@value #MOST_MARKS} accents on one letter is ordered only in parts. */
    public static String normalized(String text, Normalizer.Form form) {
        return inPieces(text, piece -> Normalizer.normalize(piece, form));
    }

    /** As a search compares it: composed, in small letters, and with one small sigma, since a search text may end within a word. */
    public static String folded(String text) {
        return lower(composed(text).replace('Σ', 'σ').replace('İ', 'i')).replace('ς', 'σ');
    }

    /** Whether {@code wanted} is in {@code text}. Source: Knuth, Morris and Pratt, 1977. */
    public static boolean contains(String text, String wanted) {
        if (wanted.length() <= SHORT_SEARCH || wanted.length() >= text.length()) {
            return text.contains(wanted);
        }
        // For each beginning of wanted, the length of the longest shorter one that it ends with.
        int[] borders = new int[wanted.length() + 1];
        for (int at = 1; at < wanted.length(); at++) {
            borders[at + 1] = advance(wanted, borders, borders[at], wanted.charAt(at));
        }
        int matched = 0;
        for (int at = 0; at < text.length() && matched < wanted.length(); at++) {
            matched = advance(wanted, borders, matched, text.charAt(at));
        }
        return matched == wanted.length();
    }

    private static int advance(String wanted, int[] borders, int matched, char next) {
        int length = matched;
        while (length > 0 && wanted.charAt(length) != next) {
            length = borders[length];
        }
        return wanted.charAt(length) == next ? length + 1 : 0;
    }

    private static String inPieces(String text, UnaryOperator<String> change) {
        if (text.length() <= SHORT) {
            return change.apply(text);
        }
        StringBuilder changed = new StringBuilder(text.length());
        int from = 0;
        while (from < text.length()) {
            int to = end(text, from);
            changed.append(change.apply(text.substring(from, to)));
            from = to;
        }
        return changed.toString();
    }

    /** Where a piece ends: behind all that belongs to its last letter, or within a heap of marks. */
    private static int end(String text, int from) {
        int to = from;
        int marks = 0;
        while (to < text.length() && marks < MOST_MARKS) {
            int character = text.codePointAt(to);
            marks = character >= FIRST_MARK && joins(character) ? marks + 1 : 0;
            if (marks == 0 && to - from >= PIECE) {
                break;
            }
            to += Character.charCount(character);
        }
        return to;
    }

    /** Marks, and the letters of which Korean syllables are made. */
    private static boolean joins(int character) {
        int type = Character.getType(character);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || (character >= 0x1160 && character <= 0x11FF);
    }
}
