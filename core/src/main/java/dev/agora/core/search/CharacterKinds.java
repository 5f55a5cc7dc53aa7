package dev.agora.core.search;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;

/**
 * How the characters of Latin, Greek and Cyrillic text part words and are folded; all others are foreign here. What is said of a character is what
 * Lucene makes of it. Source: UAX #29 §4.1, table 3.
 */
final class CharacterKinds {
    /** Between words: blanks, dashes, brackets and the like. */
    static final byte GAP = 0;
    /** Joins two letters, as in {@code a:b}. */
    static final byte IN_WORD = 1;
    /** Joins two digits, as in {@code 1,000}. */
    static final byte IN_NUMBER = 2;
    /** Joins two letters or two digits, as in {@code o'clock} and {@code 3.14}. */
    static final byte IN_BOTH = 3;
    /** Left to Lucene: other scripts, combining marks, emoji. */
    static final byte FOREIGN = 4;
    /** Joins all of a word, but is none by itself. */
    static final byte LINE = 5;

    static final byte DIGIT = 6;
    static final byte LETTER = 7;

    private static final String GAPS =
            "\u2010\u2011\u2012\u2013\u2014\u2015\u201A\u201B\u201C\u201D\u201E\u201F\u2020\u2021\u2022"
                    + "\u2026\u2030\u2039\u203A\u20AC";
    /** Lucene folds one character to so many at most. */
    private static final int MOST_FOLDED = 4;

    private static final char SOFT_HYPHEN = '\u00AD';
    /** All characters behind it are foreign. */
    private static final char LAST = '\u20AC';

    private static final int ASCII = 0x80;

    private static final byte[] KINDS = kinds();
    private static final byte[] SMALL = small();
    private static final byte[][] FOLDED = folded();

    private CharacterKinds() {}

    static byte of(char letter) {
        return KINDS[letter];
    }

    /** The small form of a letter or digit of US-ASCII; 0 for all others. */
    static byte small(char letter) {
        return letter < ASCII ? SMALL[letter] : 0;
    }

    /** What stands in a term for a character that is not foreign, in UTF-8: small, and without accents. */
    static byte[] folded(char letter) {
        return FOLDED[letter];
    }

    private static byte[] small() {
        byte[] small = new byte[ASCII];
        for (char letter = 0; letter < ASCII; letter++) {
            small[letter] = KINDS[letter] >= DIGIT ? (byte) Character.toLowerCase(letter) : 0;
        }
        return small;
    }

    private static byte[] kinds() {
        byte[] kinds = new byte[Character.MAX_VALUE + 1];
        Arrays.fill(kinds, FOREIGN);
        for (char letter = 0; letter <= LAST; letter++) {
            kinds[letter] = kind(letter);
        }
        return kinds;
    }

    private static byte kind(char letter) {
        return switch (letter) {
            case '_' -> LINE;
            case ':', '\u00B7', '\u0387' -> IN_WORD;
            case ',', ';', '\u037E' -> IN_NUMBER;
            case '.', '\'', '\u2018', '\u2019', '\u2024' -> IN_BOTH;
            case SOFT_HYPHEN -> FOREIGN;
            default -> isLetter(letter) ? LETTER : ordinary(letter);
        };
    }

    private static byte ordinary(char letter) {
        if (letter >= '0' && letter <= '9') {
            return DIGIT;
        }
        boolean isGap = letter <= '\u00BF' || letter == '\u00D7' || letter == '\u00F7' || GAPS.indexOf(letter) >= 0;
        return isGap ? GAP : FOREIGN;
    }

    /** Whether it is a letter of the alphabets that are known here, without marks of its own. */
    private static boolean isLetter(char letter) {
        boolean isKnown = letter < '\u02B0'
                || (letter >= '\u0370' && letter < '\u0530')
                || (letter >= '\u1E00' && letter < '\u2000');
        return isKnown && Character.isLetter(letter);
    }

    private static byte[][] folded() {
        byte[][] folded = new byte[LAST + 1][];
        char[] out = new char[MOST_FOLDED];
        for (char letter = 0; letter <= LAST; letter++) {
            char[] small = {Character.toLowerCase(letter)};
            int length = ASCIIFoldingFilter.foldToASCII(small, 0, out, 0, 1);
            folded[letter] = new String(out, 0, length).getBytes(StandardCharsets.UTF_8);
        }
        return folded;
    }

    /** Whether a character is part of a word beside it, but no word alone. UAX #29 §4.1, table 3: Extend, Format, ZWJ and ExtendNumLet. */
    static boolean clings(int character) {
        return switch (Character.getType(character)) {
            case Character.NON_SPACING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.ENCLOSING_MARK,
                    Character.FORMAT,
                    Character.CONNECTOR_PUNCTUATION,
                    Character.MODIFIER_SYMBOL -> true;
            default -> character == '\u202F' || character == '\uFF9E' || character == '\uFF9F';
        };
    }
}
