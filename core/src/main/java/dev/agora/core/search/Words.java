package dev.agora.core.search;

import dev.agora.core.model.LinearText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Text to look for in a field of messages: words that must all be there, and phrases in quotes (RFC 8621 §4.4.1). */
public record Words(Field field, String text) {
    /** Words and phrases of one search. Each is looked for in up to six fields, and Lucene takes 1,024 clauses. */
    public static final int MOST = 170;

    /** Terms of all words and phrases together. Lucene opens a reader of some kilobytes for each, in each field. */
    public static final int MOST_TERMS = 400;

    /** Finds each message whose text the index has read. */
    public static final Words ANY = new Words(Field.HEADERS, "");

    /** Composes the text, as the index has all texts. */
    public Words {
        text = LinearText.composed(text);
    }

    /** The field to search. */
    public enum Field {
        /** In addresses, subject and body. */
        TEXT,
        /** In the From field. */
        FROM,
        /** In the To field. */
        TO,
        /** In the Cc field. */
        CC,
        /** In the Bcc field. */
        BCC,
        /** In the Subject field. */
        SUBJECT,
        /** In text parts. */
        BODY,
        /** In any header field, together with its name. */
        HEADERS
    }

    /** What the index has of each message with that text in a header field of that name; empty when it may lack a part of such fields. */
    public static Optional<Words> inHeader(String name, String text) {
        return OpaqueFields.include(name) ? Optional.empty() : Optional.of(new Words(Field.HEADERS, text));
    }

    /** What the index has of each message with a header field of that name. The quotes say that its terms are whole. */
    public static Words headerName(String name) {
        return new Words(Field.HEADERS, '"' + name.replace('"', ' ').replace('\\', ' ') + '"');
    }

    /** Whether the text has a letter or a digit. The index knows nothing of other texts. */
    public boolean hasTerms() {
        return new TermStream().over(text).next();
    }

    /** Whether the text has more than {@value #MOST} words and phrases, or more than {@value #MOST_TERMS} terms. */
    public boolean areTooMany() {
        List<List<String>> phrases = phrases();
        return phrases.size() > MOST || phrases.stream().mapToInt(List::size).sum() > MOST_TERMS;
    }

    /** Each word and phrase in the form in which {@link #spaced(String)} of a text that has it contains it. */
    public List<String> spaced() {
        return phrases().stream().map(terms -> spaced(terms.stream())).toList();
    }

    /** The terms of a text, each between blanks. */
    public static String spaced(String text) {
        return spaced(Terms.stream(LinearText.composed(text)).map(Terms.Term::text));
    }

    private static String spaced(Stream<String> terms) {
        return terms.collect(Collectors.joining(" ", " ", " "));
    }

    /** The words and phrases apart, each as the terms that must follow one another; none for a text without letters and digits. It ends once they are too many. */
    List<List<String>> phrases() {
        List<List<String>> phrases = new ArrayList<>();
        StringBuilder phrase = new StringBuilder();
        TermStream reader = new TermStream();
        char quote = 0;
        for (int at = 0; at < text.length() && phrases.size() <= MOST; at++) {
            char next = text.charAt(at);
            boolean isEscaped = quote != 0 && next == '\\' && at + 1 < text.length();
            if (isEscaped) {
                phrase.append(text.charAt(++at));
            } else if (quote == 0 ? opensQuote(at) : next == quote) {
                add(phrase, reader, phrases);
                quote = quote == 0 ? next : 0;
            } else if (quote == 0 && Character.isWhitespace(next)) {
                add(phrase, reader, phrases);
            } else {
                phrase.append(next);
            }
        }
        add(phrase, reader, phrases);
        return phrases;
    }

    /** Whether a quotation begins here: not within a word, as in {@code don't}, and only when it ends somewhere. */
    private boolean opensQuote(int at) {
        char quote = text.charAt(at);
        return (quote == '"' || quote == '\'')
                && (at == 0 || Character.isWhitespace(text.charAt(at - 1)))
                && text.indexOf(quote, at + 1) > 0;
    }

    private static void add(StringBuilder phrase, TermStream reader, List<List<String>> phrases) {
        List<String> terms = Terms.stream(reader.over(phrase.toString()))
                .map(Terms.Term::text)
                .toList();
        phrase.setLength(0);
        if (!terms.isEmpty()) {
            phrases.add(terms);
        }
    }
}
