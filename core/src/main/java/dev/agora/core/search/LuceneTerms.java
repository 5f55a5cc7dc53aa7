package dev.agora.core.search;

import java.io.CharArrayReader;
import java.io.IOException;
import java.io.UncheckedIOException;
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
        try {
            terms.close(); // The piece before it may have been left in the middle.
            words.setReader(new CharArrayReader(text, begin, limit - begin));
            terms.reset();
        } catch (IOException impossible) {
            throw new UncheckedIOException("text in memory cannot be read", impossible);
        }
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
