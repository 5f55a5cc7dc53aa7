package dev.agora.core.bootstrap.terminal;

import java.util.ArrayList;
import java.util.List;

/** Text in aligned columns; confined to the command that prints it. */
public final class TextTable {
    private final List<String[]> rows = new ArrayList<>();

    /** A table with these column headings. */
    public TextTable(String... head) {
        rows.add(head);
    }

    /** Adds a row, with one cell for each heading. */
    public void row(String... cells) {
        rows.add(cells);
    }

    /** All rows, aligned, one on each line. */
    public String text() {
        int[] widths = new int[rows.getFirst().length];
        for (String[] row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], Colours.width(row[column]));
            }
        }
        StringBuilder text = new StringBuilder();
        for (String[] row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                line.append(row[column]).repeat(' ', widths[column] - Colours.width(row[column]) + 2);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
