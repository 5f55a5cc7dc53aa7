package dev.agora.core.search;

import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Turns;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** A piece of text around the words that were looked for, in HTML with {@code <mark>} around them (RFC 8621 §5). Pure. */
public final class Snippet {
    private static final int MOST_OCTETS = 255;
    private static final int BEFORE = 40;
    private static final int MOST_CHARACTERS = 160;

    private Snippet() {}

    /** The whole text, for a subject; empty when none of the words is in it. */
    public static Optional<String> whole(String subject, List<Words> wanted) {
        String text = Turns.whole(() -> LinearText.composed(subject));
        List<int[]> marks = marks(text, wanted, text.length());
        return marks.isEmpty() ? Optional.empty() : Optional.of(html(text, 0, text.length(), marks));
    }

    /** At most {@value #MOST_OCTETS} octets around the first of the words; empty when none is in the text. */
    public static Optional<String> around(String text, List<Words> wanted) {
        String flat = Turns.whole(
                () -> LinearText.composed(text).replaceAll("\\s+", " ").strip());
        List<int[]> marks = marks(flat, wanted, MOST_OCTETS);
        if (marks.isEmpty()) {
            return Optional.empty();
        }
        int first = marks.getFirst()[0];
        int start = first <= BEFORE ? 0 : Math.max(flat.lastIndexOf(' ', first - BEFORE) + 1, first - 2 * BEFORE);
        // What stands before the word must leave room for it.
        while (octets(html(flat, start, first, List.of())) > MOST_OCTETS / 2) {
            start++;
        }
        int end =
                Math.min(flat.length(), Math.clamp(marks.getFirst()[1], start + MOST_CHARACTERS, start + MOST_OCTETS));
        String html = html(flat, start, end, marks);
        while (octets(html) > MOST_OCTETS && end > start + 1) {
            end = Math.max(start + 1, end - 8);
            html = html(flat, start, end, marks);
        }
        return Optional.of(html);
    }

    private static int octets(String html) {
        return html.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Where words and phrases stand in a text, ascending and apart from each other, up to {@code reach} characters behind the first. */
    private static List<int[]> marks(String text, List<Words> wanted, int reach) {
        List<List<String>> phrases = wanted.stream()
                .flatMap(words -> words.phrases().stream())
                .filter(phrase -> phrase.size() <= MOST_OCTETS / 2) // No snippet could show a longer one.
                .toList();
        List<int[]> marks = new ArrayList<>();
        int longest = phrases.stream().mapToInt(List::size).max().orElse(0);
        Iterator<Terms.Term> terms = Terms.stream(text).iterator();
        List<Terms.Term> ahead = new ArrayList<>();
        while (true) {
            Turns.next();
            while (ahead.size() < longest && terms.hasNext()) {
                ahead.add(terms.next());
            }
            if (ahead.isEmpty() || (!marks.isEmpty() && ahead.getFirst().start() - marks.getFirst()[0] > reach)) {
                return marks;
            }
            int length = longestAtStart(ahead, phrases);
            if (length > 0) {
                marks.add(new int[] {
                    ahead.getFirst().start(), ahead.get(length - 1).end()
                });
            }
            ahead.subList(0, Math.max(1, length)).clear();
        }
    }

    private static int longestAtStart(List<Terms.Term> terms, List<List<String>> phrases) {
        int longest = 0;
        for (List<String> phrase : phrases) {
            boolean isHere = phrase.size() <= terms.size();
            for (int index = 0; isHere && index < phrase.size(); index++) {
                isHere = terms.get(index).text().equals(phrase.get(index));
            }
            longest = isHere ? Math.max(longest, phrase.size()) : longest;
        }
        return longest;
    }

    private static String html(String text, int start, int end, List<int[]> marks) {
        StringBuilder html = new StringBuilder();
        int at = start;
        for (int[] mark : marks) {
            if (mark[0] >= at && mark[1] <= end) {
                escape(text, at, mark[0], html);
                html.append("<mark>");
                escape(text, mark[0], mark[1], html);
                html.append("</mark>");
                at = mark[1];
            }
        }
        escape(text, at, end, html);
        return html.toString();
    }

    private static void escape(String text, int from, int to, StringBuilder html) {
        int begin =
                from > 0 && Character.isLowSurrogate(text.charAt(Math.min(from, text.length() - 1))) ? from + 1 : from;
        int end = to > begin && to < text.length() && Character.isHighSurrogate(text.charAt(to - 1)) ? to - 1 : to;
        for (int at = begin; at < end; at++) {
            switch (text.charAt(at)) {
                case '&' -> html.append("&amp;");
                case '<' -> html.append("&lt;");
                case '>' -> html.append("&gt;");
                default -> html.append(text.charAt(at));
            }
        }
    }
}
