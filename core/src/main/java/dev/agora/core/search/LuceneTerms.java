package dev.agora.core.search;

import java.io.CharArrayReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.util.BytesRef;

/** The terms of pieces of text in any script, as Lucene splits and folds them. Confined to one thread. */
final class LuceneTerms {
    private static final int ASCII = 0x80;
    /** What stays at each end of a run of characters that only cling to words. */
    private static final int KEPT_OF_RUN = 40;

    private final StandardTokenizer words = new StandardTokenizer();
    private final TokenStream terms = new ASCIIFoldingFilter(new LowerCaseFilter(words));
    private final TermToBytesRefAttribute term = terms.getAttribute(TermToBytesRefAttribute.class);
    private final OffsetAttribute place = terms.getAttribute(OffsetAttribute.class);

    private char[] text = {};
    private int from;

    /** Cuts runs of letters after {@code longest} characters. */
    LuceneTerms(int longest) {
        words.setMaxTokenLength(longest);
    }

    /** Begins another piece, which nobody else may change meanwhile. */
    void over(char[] text, int begin, int limit) {
        this.text = text;
        from = begin;
        blankLongRuns(limit);
        try {
            terms.close(); // The piece before it may have been left in the middle.
            words.setReader(new CharArrayReader(text, begin, limit - begin));
            terms.reset();
        } catch (IOException impossible) {
            throw new UncheckedIOException("text in memory cannot be read", impossible);
        }
    }

    /** From each character of such a run, Lucene would look ahead to its end for a word: a megabyte of underscores took over 25 s (ADR 80). */
    private void blankLongRuns(int limit) {
        int at = from;
        while (at < limit) {
            int begin = at;
            while (at < limit && clings(Character.codePointAt(text, at, limit))) {
                at += Character.charCount(Character.codePointAt(text, at, limit));
            }
            if (at - begin > 2 * KEPT_OF_RUN) {
                Arrays.fill(text, begin + KEPT_OF_RUN, at - KEPT_OF_RUN, ' ');
            }
            at++;
        }
    }

    /** UAX #29 §4.1, table 3: Extend, Format, ZWJ and ExtendNumLet. */
    private static boolean clings(int character) {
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

    /** Puts the next term into {@code target}, which has room for it; false at the end of the piece. */
    boolean next(BytesRef target) {
        try {
            if (!terms.incrementToken()) {
                return false;
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException("text in memory cannot be read", impossible);
        }
        BytesRef found = term.getBytesRef();
        System.arraycopy(found.bytes, found.offset, target.bytes, 0, found.length);
        target.length = found.length;
        return true;
    }

    /** Whether {@code term}, the present one, has letters of US-ASCII for others of the text. */
    boolean isChanged(BytesRef term) {
        int change = 0;
        for (int at = 0; at < term.length; at++) {
            change += term.bytes[at] >= 0 ? 1 : 0;
        }
        for (int at = start(); at < end(); at++) {
            change -= text[at] < ASCII ? 1 : 0;
        }
        return change != 0;
    }

    /** Where the present term begins in the text. */
    int start() {
        return from + place.startOffset();
    }

    /** Behind the last character of the present term. */
    int end() {
        return from + place.endOffset();
    }
}
