package dev.agora.core.search;

import dev.agora.core.model.LinearText;
import java.lang.Character.UnicodeScript;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Set;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.jspecify.annotations.Nullable;

/**
 * What one character means to the search index. It never depends on the neighbours, so a part of a text has parts of the text's terms. Safe for all threads.
 *
 * @param folded what stands for the character in a term, in UTF-8: small, and without accents
 * @param isDisguised whether a term with it can hold a word of US-ASCII that the text does not hold
 */
record Sign(Kind kind, byte[] folded, boolean isDisguised) {
    /** The most octets of {@link #folded}. */
    static final int MOST_OCTETS = 4;

    /** Scripts in which blanks do not part all words. */
    private static final Set<UnicodeScript> UNSPACED = Set.of(
            UnicodeScript.HAN,
            UnicodeScript.HIRAGANA,
            UnicodeScript.KATAKANA,
            UnicodeScript.HANGUL,
            UnicodeScript.THAI,
            UnicodeScript.LAO,
            UnicodeScript.KHMER,
            UnicodeScript.MYANMAR);

    /** Scripts whose marks are accents or vowel points, which a writer may leave out. */
    private static final Set<UnicodeScript> OPTIONAL_MARKS =
            Set.of(UnicodeScript.INHERITED, UnicodeScript.HEBREW, UnicodeScript.ARABIC);

    private static final char ZERO_WIDTH_SPACE = '\u200B';
    private static final int ASCII = 0x80;

    /** Filled as characters are met. Threads that race store equal values. */
    private static final @Nullable Sign[] KNOWN = new Sign[Character.MAX_VALUE + 1];

    /** The part that a character has in a word. */
    enum Kind {
        /** Parts words: blanks, and all punctuation. */
        GAP,
        /** Is left out of its word: an accent, a soft hyphen, a mark of direction. */
        SILENT,
        /** Belongs to a word: a letter or a digit. */
        LETTER,
        /** Is a term by itself: an emoji, or a letter of a script without blanks. Several are looked for as a phrase. */
        ALONE
    }

    static Sign of(int character) {
        if (character >= KNOWN.length) {
            return read(character);
        }
        Sign sign = KNOWN[character];
        if (sign == null) {
            sign = read(character);
            KNOWN[character] = sign;
        }
        return sign;
    }

    private static Sign read(int character) {
        Kind kind = kind(character);
        byte[] folded = kind == Kind.SILENT ? new byte[0] : fold(character).getBytes(StandardCharsets.UTF_8);
        return new Sign(kind, folded, character >= ASCII && (folded.length == 0 || folded[0] >= 0));
    }

    private static Kind kind(int character) {
        int type = Character.getType(character);
        UnicodeScript script = UnicodeScript.of(character);
        boolean isMark = type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
        if ((isMark && OPTIONAL_MARKS.contains(script))
                || (type == Character.FORMAT && character != ZERO_WIDTH_SPACE)) {
            return Kind.SILENT;
        }
        if (isMark || Character.isAlphabetic(character) || Character.isDigit(character)) {
            boolean isUnspaced = UNSPACED.contains(script) || character == 'ー'; // Both kana share this long vowel.
            return isUnspaced ? Kind.ALONE : Kind.LETTER;
        }
        // Unicode counts #, © and ™ among the emoji too.
        return Character.isEmoji(character) && character > '™' ? Kind.ALONE : Kind.GAP;
    }

    private static String fold(int character) {
        String small = Character.toString(Character.toLowerCase(character))
                .replace('ς', 'σ')
                .replace('ё', 'е');
        if (UnicodeScript.of(character) == UnicodeScript.GREEK) {
            return Character.toString(
                    LinearText.normalized(small, Normalizer.Form.NFD).codePointAt(0));
        }
        char[] plain = new char[MOST_OCTETS];
        return new String(plain, 0, ASCIIFoldingFilter.foldToASCII(small.toCharArray(), 0, plain, 0, small.length()));
    }
}
