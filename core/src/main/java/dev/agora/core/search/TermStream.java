package dev.agora.core.search;

import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.util.BytesRef;

/**
 * The terms of one text after another: runs of letters and digits, in small letters, without accents (see {@link Sign}). All punctuation parts them, so
 * {@code smith} is a term of {@code john.smith@example.org} (ADR 93). Confined to one thread.
 */
final class TermStream extends TokenStream {
    /** Longer runs of letters are cut into terms; an index takes terms of 32 KiB. */
    static final int LONGEST = 8_000;

    private final PositionIncrementAttribute step;
    private final boolean isMarking;
    private final BytesRef term = new BytesRef(1 + LONGEST * Sign.MOST_OCTETS);
    /** Whether the present term has letters that the text has with accents, or as other signs. */
    private boolean isChanged;

    private String text = "";
    private int start;
    private int limit;

    TermStream() {
        this(false);
    }

    /** With {@code isMarking}, a term that the text has in other letters comes a second time, with {@link PartOfTerm#MARK} before it. */
    TermStream(boolean isMarking) {
        this.isMarking = isMarking;
        addAttribute(BytesTermAttribute.class).setBytesRef(term);
        // Behind the term: the other way round Lucene makes a term of its own for it.
        step = addAttribute(PositionIncrementAttribute.class);
    }

    /** Begins another text. */
    TermStream over(String next) {
        text = next;
        limit = 0;
        isChanged = false;
        return this;
    }

    /** Begins a text that nobody knows: a mark is all that it has. */
    TermStream overUnknown() {
        over("");
        term.length = 0;
        isChanged = true;
        return this;
    }

    /** Goes to the next term; false when there is none. */
    @Override
    public boolean incrementToken() {
        if (isMarking && isChanged) {
            step.setPositionIncrement(term.length == 0 ? 1 : 0);
            System.arraycopy(term.bytes, 0, term.bytes, 1, term.length++);
            term.bytes[0] = PartOfTerm.MARK;
            isChanged = false;
            return true;
        }
        step.setPositionIncrement(1);
        return next();
    }

    private boolean next() {
        term.length = 0;
        isChanged = false;
        start = limit;
        while (limit < text.length() && limit - start < LONGEST) {
            int character = text.codePointAt(limit);
            Sign sign = Sign.of(character);
            if (term.length > 0 && (sign.kind() == Sign.Kind.GAP || sign.kind() == Sign.Kind.ALONE)) {
                break;
            }
            limit += Character.charCount(character);
            if (sign.kind() == Sign.Kind.GAP || (sign.kind() == Sign.Kind.SILENT && term.length == 0)) {
                start = limit;
            } else {
                append(sign);
            }
            if (sign.kind() == Sign.Kind.ALONE) {
                break;
            }
        }
        return term.length > 0;
    }

    private void append(Sign sign) {
        isChanged |= sign.isDisguised();
        for (byte octet : sign.folded()) {
            term.bytes[term.length++] = octet;
        }
    }

    /** Does nothing: Lucene's way would forget {@link #term}. */
    @Override
    public void end() {
        // The next text is begun by {@link #over}.
    }

    /** The present term in UTF-8, valid until the next one is read. */
    BytesRef term() {
        return term;
    }

    /** Where the present term begins in the text. */
    int start() {
        return start;
    }

    /** Behind the last character of the present term. */
    int limit() {
        return limit;
    }
}
