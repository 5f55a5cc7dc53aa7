package dev.agora.core.search;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import org.apache.lucene.index.FilteredTermsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages that have a text within a term of a field. Lucene's own query for that makes an automaton, which takes longer than the search. Does not
 * change.
 */
final class PartOfTerm extends MultiTermQuery {
    private final Part part;

    /**
     * The text to look for, and where in a term it must be.
     *
     * @param isBeginning whether the term must begin with it
     * @param isEnd whether the term must end with it
     */
    record Part(Vocabulary among, String text, boolean isBeginning, boolean isEnd) {}

    PartOfTerm(String field, Part part) {
        super(field, CONSTANT_SCORE_BLENDED_REWRITE);
        this.part = part;
    }

    @Override
    protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
        if (part.isBeginning) {
            BytesRef first = part.among.term(part.text);
            return new Matching(
                    terms.iterator(),
                    first,
                    List.of(part.isEnd ? new TermSignatures.Range(first, 1) : TermSignatures.Range.from(first)));
        }
        BytesRef prefix = part.among.prefix();
        return new Matching(terms.iterator(), prefix, TermSignatures.holding(terms, prefix, new BytesRef(part.text)));
    }

    /** The terms with the text among those with a prefix, in their order. */
    private final class Matching extends FilteredTermsEnum {
        private final byte[] wanted = part.text.getBytes(StandardCharsets.UTF_8);

        private final int wordOffset = part.among.prefix().length;
        private final BytesRef prefix;
        private final Iterator<TermSignatures.Range> ranges;
        /** Terms of the present range that were not looked at yet. */
        private int left;

        private Matching(TermsEnum all, BytesRef prefix, List<TermSignatures.Range> ranges) {
            super(all);
            this.prefix = prefix;
            this.ranges = ranges.iterator();
        }

        @Override
        protected @Nullable BytesRef nextSeekTerm(@Nullable BytesRef present) {
            if (!ranges.hasNext()) {
                return null;
            }
            TermSignatures.Range range = ranges.next();
            left = range.terms();
            return range.first();
        }

        @Override
        protected AcceptStatus accept(BytesRef term) {
            if (!StringHelper.startsWith(term, prefix)) {
                return AcceptStatus.END;
            }
            boolean matches = isIn(term, wordOffset, wanted);
            if (--left == 0) {
                return matches ? AcceptStatus.YES_AND_SEEK : AcceptStatus.NO_AND_SEEK;
            }
            return matches ? AcceptStatus.YES : AcceptStatus.NO;
        }
    }

    private boolean isIn(BytesRef term, int wordOffset, byte[] wanted) {
        int first = term.offset + wordOffset;
        int last = term.offset + term.length - wanted.length;
        if (last < first) {
            return false;
        }
        if (part.isEnd) {
            return (!part.isBeginning || first == last) && isAt(term.bytes, last, wanted);
        }
        for (int at = first; at <= last; at++) {
            if (isAt(term.bytes, at, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAt(byte[] octets, int at, byte[] wanted) {
        for (int index = 0; index < wanted.length; index++) {
            if (octets[at + index] != wanted[index]) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void visit(QueryVisitor visitor) {
        if (visitor.acceptField(getField())) {
            visitor.visitLeaf(this);
        }
    }

    @Override
    public String toString(String field) {
        return getField() + ":" + part;
    }

    @Override
    public boolean equals(Object other) {
        return super.equals(other) && other instanceof PartOfTerm same && part.equals(same.part);
    }

    @Override
    public int hashCode() {
        return 31 * super.hashCode() + part.hashCode();
    }
}
