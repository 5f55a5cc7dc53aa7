package dev.agora.core.search;

import dev.agora.core.model.LinearText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Makes Lucene's queries of the words that somebody searches for. Pure. */
final class WordQueries {
    private static final List<Words.Field> PARTS_OF_TEXT = List.of(
            Words.Field.FROM, Words.Field.TO, Words.Field.CC, Words.Field.BCC, Words.Field.SUBJECT, Words.Field.BODY);
    /** The most terms to give {@link #any}. Lucene refuses long questions; the beginning narrows enough. */
    static final int MOST_TERMS = 50;

    private static final int ASCII = 0x80;

    /** The fields in which {@link #any} looks for {@link Words.Field#TEXT}. */
    private static final Set<Words.Field> OF_TEXT = Set.of(Words.Field.HEADERS, Words.Field.BODY);

    private WordQueries() {}

    /** Whether a text with these terms is one word of US-ASCII. Such a text is in each message with the word, unless the word has other letters there. */
    static boolean isPlainWord(String text, List<String> terms) {
        return terms.equals(List.of(LinearText.lower(text)))
                && text.length() <= Vocabulary.STRIDE
                && text.chars().allMatch(letter -> letter < ASCII);
    }

    /** Finds messages that have the terms of a text, and those of an unknown text. A term at either end of the text may be a part of a longer one. */
    static Query any(Vocabulary among, Words text, List<String> terms) {
        String letters = text.text();
        boolean beginsWithGap = Sign.of(letters.codePointAt(0)).kind() == Sign.Kind.GAP;
        boolean endsWithGap = Sign.of(letters.codePointBefore(letters.length())).kind() == Sign.Kind.GAP;
        BooleanQuery.Builder any = new BooleanQuery.Builder().add(new TermQuery(EmailDocument.UNKNOWN), Occur.SHOULD);
        for (Words.Field field : text.field() == Words.Field.TEXT ? OF_TEXT : Set.of(text.field())) {
            BooleanQuery.Builder each = new BooleanQuery.Builder();
            for (int at = 0; at < terms.size(); at++) {
                String part = beginning(terms.get(at));
                boolean isEnd = (at < terms.size() - 1 || endsWithGap) && part.equals(terms.get(at));
                each.add(
                        new PartOfTerm(field.name(), new PartOfTerm.Part(among, part, at > 0 || beginsWithGap, isEnd)),
                        Occur.FILTER);
            }
            any.add(each.build(), Occur.SHOULD);
        }
        return any.build();
    }

    /** As much of a word as is sure to be within one term, in whole characters. */
    private static String beginning(String word) {
        CharBuffer letters = CharBuffer.wrap(word);
        var _ = StandardCharsets.UTF_8.newEncoder().encode(letters, ByteBuffer.allocate(Vocabulary.STRIDE), true);
        return word.substring(0, letters.position());
    }

    /** Finds messages with these whole terms, one after another. */
    static Query phrase(Vocabulary among, Words.Field field, List<String> terms) {
        return switch (field) {
            case TEXT -> {
                BooleanQuery.Builder any = new BooleanQuery.Builder();
                PARTS_OF_TEXT.forEach(part -> any.add(phrase(among, part, terms), Occur.SHOULD));
                yield any.build();
            }
            case HEADERS -> {
                // The index does not know in which order they are.
                BooleanQuery.Builder each = new BooleanQuery.Builder();
                terms.stream()
                        .limit(MOST_TERMS)
                        .forEach(term ->
                                each.add(new TermQuery(new Term(field.name(), among.term(term))), Occur.FILTER));
                yield each.build();
            }
            case FROM, TO, CC, BCC, SUBJECT, BODY ->
                terms.size() == 1
                        ? new TermQuery(new Term(field.name(), among.term(terms.getFirst())))
                        : new PhraseQuery(
                                field.name(), terms.stream().map(among::term).toArray(BytesRef[]::new));
        };
    }
}
