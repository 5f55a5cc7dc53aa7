package dev.agora.core.search;

import java.util.stream.Stream;

/** Takes text apart into the terms that the index has, see {@link TermStream}. Safe for all threads. */
final class Terms {
    private Terms() {}

    /** One term and where it stands in the text. */
    record Term(String text, int start, int end) {}

    /** Reads each term when it is asked for. */
    static Stream<Term> stream(String text) {
        return stream(new TermStream().over(text));
    }

    /** The same with a stream of the caller's, who has many texts: a new one takes 32 KB. */
    static Stream<Term> stream(TermStream terms) {
        return Stream.generate(() -> terms)
                .takeWhile(TermStream::next)
                .map(at -> new Term(at.term().utf8ToString(), at.start(), at.limit()));
    }
}
