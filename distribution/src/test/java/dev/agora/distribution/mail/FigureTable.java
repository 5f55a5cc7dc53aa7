package dev.agora.distribution.mail;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The figures of all rows, as a table and a plot for people and as JSON for programs; a new run replaces the rows that it measured. */
final class FigureTable {
    private static final String BEGIN = "<!-- mail: written by benchmarks/run mail -->";
    private static final String END = "<!-- mail: end -->";
    private static final String HEAD = """
            | row | what | Dovecot, or whom the line names | Agora | Agora : the other | bar | | | on |
            |---|---|---|---|---|---|---|---|---|
            """;
    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private FigureTable() {}

    /**
     * Figures of one row.
     *
     * @param row its name
     * @param on the day of the run, and what else a reader must know of it
     * @param machine on which it ran
     */
    record Section(String row, String on, String machine, List<Figure> figures) {
        /** Copies the list. */
        Section {
            figures = List.copyOf(figures);
        }

        private String lines() {
            return figures.stream()
                    .map(figure -> "| " + row + " | " + figure.cells() + " | " + on + " |\n")
                    .collect(Collectors.joining());
        }
    }

    /** The table in Markdown, below the machines on which its rows were measured. */
    static String text(List<Section> sections) {
        String machines = sections.stream().map(Section::machine).distinct().collect(Collectors.joining("; "));
        return "Measured on " + machines + ".\n\n" + HEAD
                + sections.stream().map(Section::lines).collect(Collectors.joining());
    }

    /** Puts the sections into the file of results, in the order of {@code rows}, and the table of all that it then holds into the document. */
    static void record(Path results, Path document, List<Section> measured, List<String> rows) throws IOException {
        List<Section> sections = new ArrayList<>(measured);
        if (Files.exists(results)) {
            for (Section old : JSON.readValue(results.toFile(), Section[].class)) {
                if (measured.stream().noneMatch(section -> section.row().equals(old.row()))) {
                    sections.add(old);
                }
            }
        }
        sections.sort(Comparator.comparingInt(section -> rows.indexOf(section.row())));
        Files.createDirectories(results.toAbsolutePath().getParent());
        JSON.writeValue(results.toFile(), sections);
        Files.writeString(results.resolveSibling("mail.svg"), FigurePlot.of(sections));
        String before = Files.readString(document);
        int begin = before.indexOf(BEGIN);
        int end = before.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IOException(
                    document + " lacks the lines between which the table stands: " + BEGIN + " and " + END);
        }
        Files.writeString(document, before.substring(0, begin) + BEGIN + "\n" + text(sections) + before.substring(end));
    }
}
