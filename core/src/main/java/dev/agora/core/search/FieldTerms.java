package dev.agora.core.search;

import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;

/** Gives Lucene the words of one text after another, as terms of their account's {@link Vocabulary}. A word that the text has in other letters comes a second time, marked. Confined to one thread. */
final class FieldTerms extends TokenStream {
    private final TermStream words = new TermStream();
    private final BytesRefBuilder term = new BytesRefBuilder();
    private final PositionIncrementAttribute step;
    private BytesRef plain = new BytesRef();
    private BytesRef marked = new BytesRef();
    private boolean isMarkedNext;
    /** Where the next term begins in a long word; 0 at any other word. */
    private int offset;

    FieldTerms() {
        addAttribute(BytesTermAttribute.class).setBytesRef(term.get());
        // Behind the term: the other way round Lucene makes a term of its own for it.
        step = addAttribute(PositionIncrementAttribute.class);
    }

    /** Begins another text. */
    void over(Vocabulary vocabulary, String text) {
        plain = vocabulary.prefix();
        marked = vocabulary.marked().prefix();
        isMarkedNext = false;
        offset = 0;
        words.over(text);
    }

    @Override
    public boolean incrementToken() {
        boolean isNewWord = !isMarkedNext && offset == 0;
        if (isNewWord && !words.next()) {
            return false;
        }
        step.setPositionIncrement(isNewWord ? 1 : 0);
        term.copyBytes(isMarkedNext ? marked : plain);
        int left = words.term().length - offset;
        term.append(words.term().bytes, offset, Math.min(left, Vocabulary.LONGEST));
        isMarkedNext = !isMarkedNext && words.isChanged();
        if (!isMarkedNext) {
            offset = left > Vocabulary.LONGEST ? offset + Vocabulary.STRIDE : 0;
        }
        return true;
    }

    /** Does nothing: Lucene's way would forget {@link #term}. */
    @Override
    public void end() {
        // The next text is begun by over().
    }
}
