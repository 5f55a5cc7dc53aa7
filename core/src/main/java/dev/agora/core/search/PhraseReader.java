package dev.agora.core.search;

import java.io.IOException;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.IndexSearcher;
import org.jspecify.annotations.Nullable;

/**
 * A segment of the index that takes turns while it is read. A phrase that repeats a word goes through all places of that word again and again: for
 * seconds in one message. Confined to one query. See ADR 125.
 */
final class PhraseReader extends FilterLeafReader {
    private static final int STEPS_BETWEEN_LOOKS = 1024;

    private final Runnable turn;
    private int steps;

    private PhraseReader(LeafReader segment, Runnable turn) {
        super(segment);
        this.turn = turn;
    }

    /** Searches what {@code searcher} does, and calls {@code turn} often meanwhile. It is not to be closed, and lasts as long as that one. */
    static IndexSearcher inTurns(IndexSearcher searcher, Runnable turn) throws IOException {
        IndexReader[] segments = searcher.getLeafContexts().stream()
                .map(segment -> new PhraseReader(segment.reader(), turn))
                .toArray(IndexReader[]::new);
        return new IndexSearcher(new MultiReader(segments, false));
    }

    private void step() {
        if (++steps % STEPS_BETWEEN_LOOKS == 0) {
            turn.run();
        }
    }

    @Override
    public org.apache.lucene.index.@Nullable Terms terms(String field) throws IOException {
        org.apache.lucene.index.Terms terms = super.terms(field);
        return terms == null
                ? null
                : new FilterTerms(terms) {
                    @Override
                    public TermsEnum iterator() throws IOException {
                        return new SteppingTerms(in.iterator());
                    }
                };
    }

    @Override
    public @Nullable CacheHelper getCoreCacheHelper() {
        return null;
    }

    @Override
    public @Nullable CacheHelper getReaderCacheHelper() {
        return null;
    }

    private final class SteppingTerms extends FilterTermsEnum {
        SteppingTerms(TermsEnum terms) {
            super(terms);
        }

        @Override
        public PostingsEnum postings(@Nullable PostingsEnum reusable, int flags) throws IOException {
            return new FilterPostingsEnum(in.postings(null, flags)) {
                @Override
                public int advance(int target) throws IOException {
                    step();
                    return in.advance(target);
                }

                @Override
                public int nextPosition() throws IOException {
                    step();
                    return in.nextPosition();
                }
            };
        }
    }
}
