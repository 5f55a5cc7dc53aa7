package dev.agora.distribution.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Outcomes as rows of tables in Markdown, one for each fault. */
public final class FaultTable {
    static final String HEAD = """
            | fault | runs | kept | acknowledged | lost | duplicated | changed or undone | users denied | first 250, p50 / p99 s | all nodes show all, p50 / longest s | what a node said | on |
            |---|---|---|---|---|---|---|---|---|---|---|---|""";

    private static final int LONGEST_WORDS = 260;

    private FaultTable() {}

    /** One outcome as a line of progress. */
    static String line(Outcome outcome) {
        return String.format(
                Locale.ROOT,
                "%-22s seed %d: %s, %d acknowledged, first 250 after %s s, all shown after %s s%s%s",
                outcome.fault(),
                outcome.seed(),
                outcome.isKept() ? "kept" : "NOT KEPT",
                outcome.acknowledged(),
                seconds(outcome.first()),
                seconds(outcome.recovery()),
                outcome.told().isEmpty() ? "" : "; " + outcome.told(),
                outcome.isKept()
                        ? ""
                        : "; " + outcome.audit() + "; denied " + outcome.denials() + "; " + outcome.problems());
    }

    /** The row of one fault from all its runs. */
    static String row(List<Outcome> runs, LocalDate on) {
        return row(
                runs.getFirst().fault(),
                Integer.toString(runs.size()),
                Long.toString(runs.stream().filter(Outcome::isKept).count()),
                sum(runs, Outcome::acknowledged),
                sum(runs, run -> run.audit().lost().size()),
                sum(runs, run -> run.audit().duplicated().size()),
                sum(
                        runs,
                        run -> run.audit().changed().size()
                                + run.audit().undone().size()),
                sum(runs, run -> run.denials().size()),
                spread(runs.stream().map(Outcome::first).toList(), 0.99),
                spread(runs.stream().map(Outcome::recovery).toList(), 1),
                words(runs),
                on.toString());
    }

    /** The row of {@link DownOnAll#HEAD} for one kind of members. */
    static String row(String members, List<Duration> times, LocalDate on) {
        return row(
                members,
                Integer.toString(times.size()),
                spread(times.stream().map(Optional::of).toList(), 0.99),
                on.toString());
    }

    /** The row of {@link Explanations#HEAD} for one diagnosis of a fault, from all that was named in its runs. */
    static String row(String fault, int runs, Diagnosis diagnosis, List<Explanations.Named> named, LocalDate on) {
        List<Explanations.Named> made =
                named.stream().filter(one -> one.diagnosis().equals(diagnosis)).toList();
        return row(
                fault,
                made.size() + " of " + runs,
                diagnosis.showsAtStart() ? "its start" : "the harm",
                made.isEmpty()
                        ? "never"
                        : spread(
                                made.stream()
                                        .map(one -> Optional.of(one.after()))
                                        .toList(),
                                1),
                made.isEmpty() ? "nothing" : cell(made.getFirst().words()),
                on.toString());
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String sum(List<Outcome> runs, ToIntFunction<Outcome> count) {
        return String.format(Locale.ROOT, "%,d", runs.stream().mapToInt(count).sum());
    }

    /** The median and a higher percentile; a time that never ended counts as the longest. */
    private static String spread(List<Optional<Duration>> times, double high) {
        Function<Optional<Duration>, Long> nanos =
                time -> time.map(Duration::toNanos).orElse(Long.MAX_VALUE);
        List<Optional<Duration>> sorted =
                times.stream().sorted(Comparator.comparing(nanos)).toList();
        return seconds(at(sorted, 0.5)) + " / " + seconds(at(sorted, high));
    }

    private static <T> T at(List<T> sorted, double part) {
        return sorted.get(Math.min(sorted.size() - 1, (int) (sorted.size() * part)));
    }

    private static String seconds(Optional<Duration> time) {
        return time.map(each -> String.format(Locale.ROOT, "%.2f", each.toNanos() / 1e9))
                .orElse("never");
    }

    private static String words(List<Outcome> runs) {
        return cell(runs.stream()
                .map(Outcome::said)
                .filter(words -> !words.isEmpty())
                .findFirst()
                .orElse("nothing"));
    }

    private static String cell(String words) {
        String said = words.replace("|", "\\|");
        return said.length() <= LONGEST_WORDS ? said : said.substring(0, LONGEST_WORDS) + "…";
    }

    /** Adds a row to the table of a document that has this head, below the earlier rows that begin with the same cell. */
    public static void record(Path document, String head, String row) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(document));
        int begin = lines.indexOf(head.lines().findFirst().orElseThrow());
        if (begin < 0) {
            throw new IOException(document + " has no table with this head:\n" + head);
        }
        int end = begin;
        while (end < lines.size() && lines.get(end).startsWith("|")) {
            end++;
        }
        String name = row.substring(0, row.indexOf('|', 1) + 1);
        int place = end;
        while (place > begin && !lines.get(place - 1).startsWith(name)) {
            place--;
        }
        lines.add(place > begin ? place : end, row);
        Files.write(document, lines);
    }
}
