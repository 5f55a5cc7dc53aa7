package dev.agora.core.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Changes good texts into odd ones. It also repeats a piece thousands of times, which Jazzer's short inputs never do. Confined to one test. */
public final class TextMutator {
    private static final Pattern TOKEN = Pattern.compile("[\\p{L}\\d]+|\\r\\n|.", Pattern.DOTALL);
    private static final List<String> ODD = List.of(
            "",
            "0",
            "-1",
            "2147483647",
            "2147483648",
            "4294967295",
            "4294967296",
            "9223372036854775807",
            "99999999999999999999",
            "*",
            "%",
            "\\",
            "\"",
            "(",
            ")",
            "/",
            "&",
            "\0",
            "\t",
            "\u0130",
            "\u0301",
            "\ufdfa",
            "\ud83d\ude00");

    private final Random random;
    private final List<List<String>> samples;
    private final int longestRun;

    /** Takes new pieces from {@code samples}. A piece and its repeats have at most {@code longestRun} characters. */
    public TextMutator(Random random, List<String> samples, int longestRun) {
        this.random = random;
        this.samples = samples.stream()
                .filter(text -> !text.isEmpty())
                .map(TextMutator::tokens)
                .toList();
        this.longestRun = longestRun;
    }

    /** Makes one to three changes. */
    public String mutate(String text) {
        List<String> tokens = new ArrayList<>(tokens(text));
        for (int left = random.nextInt(1, 4); left > 0 && !tokens.isEmpty(); left--) {
            List<String> piece = pieceOf(tokens);
            switch (random.nextInt(7)) {
                case 0 -> piece.clear();
                case 1 -> piece.set(0, any(ODD));
                case 2 -> piece.replaceAll(token -> Character.isDigit((token + " ").charAt(0)) ? any(ODD) : token);
                case 3 -> piece.addAll(pieceOf(any(samples)));
                default -> piece.add(repeats(piece));
            }
        }
        return String.join("", tokens);
    }

    /** One of the choices, by chance. */
    public <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Repeats are numbered at times, since a set would hold equal ones only once. */
    private String repeats(List<String> piece) {
        int cut = random.nextInt(piece.size()) + 1;
        String head = String.join("", piece.subList(0, cut));
        String tail = String.join("", piece.subList(cut, piece.size()));
        boolean isNumbered = random.nextBoolean();
        int length = random.nextBoolean() ? longestRun : longestRun >> random.nextInt(10);
        return IntStream.range(0, length / (head.length() + tail.length() + (isNumbered ? 5 : 1)))
                .mapToObj(number -> head + (isNumbered ? Integer.toString(number) : "") + tail)
                .collect(Collectors.joining());
    }

    /** Half of the pieces end where their first token comes again: those are whole elements of a list. */
    private List<String> pieceOf(List<String> tokens) {
        int start = random.nextInt(tokens.size());
        int end = Math.min(tokens.size(), start + 1 + random.nextInt(1 << random.nextInt(6)));
        int again = tokens.subList(end, tokens.size()).indexOf(tokens.get(start));
        return tokens.subList(start, again >= 0 && random.nextBoolean() ? end + again : end);
    }

    private static List<String> tokens(String text) {
        return TOKEN.matcher(text).results().map(MatchResult::group).toList();
    }
}
