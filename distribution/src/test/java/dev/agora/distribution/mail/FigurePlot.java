package dev.agora.distribution.mail;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws the figures that both servers have as pairs of bars in SVG, each pair on a scale of its own that begins at zero. Stateless. */
final class FigurePlot {
    private static final int TOP = 16;
    private static final int PAIR = 46;
    private static final int BAR = 17;
    private static final int LONGEST = 360;
    private static final Pattern OTHER = Pattern.compile(", beside (.+)$");

    private FigurePlot() {}

    static String of(List<FigureTable.Section> sections) {
        StringBuilder pairs = new StringBuilder();
        int top = TOP;
        for (FigureTable.Section section : sections) {
            for (Figure figure : section.figures()) {
                if (figure.dovecot() >= 0 && figure.agora() > 0) {
                    pairs.append(pair(figure, other(section, figure), top));
                    top += PAIR;
                }
            }
        }
        return String.format(Locale.ROOT, """
            <svg xmlns="http://www.w3.org/2000/svg" width="940" height="%d" font-family="sans-serif" font-size="13">
            <rect width="100%%" height="100%%" fill="white"/>
            %s</svg>
            """, top, pairs);
    }

    private static String other(FigureTable.Section section, Figure figure) {
        Matcher named = OTHER.matcher(figure.what());
        if (named.find()) {
            return named.group(1);
        }
        return section.row().equals("jmap") ? "Cyrus" : "Dovecot";
    }

    private static String pair(Figure figure, String other, int top) {
        String what = figure.what().replace("&", "&amp;").replace("<", "&lt;");
        String better = figure.unit().equals("/s") ? "more" : "less";
        return String.format(Locale.ROOT, """
                <g transform="translate(10 %d)"><text y="12">%s</text><text y="29" fill="#718096">%s is better</text></g>
                """, top, what, better)
                + bar(figure, "Agora", figure.agora(), "#2b6cb0", top)
                + bar(figure, other, figure.dovecot(), "#a0aec0", top + BAR);
    }

    private static String bar(Figure figure, String server, double value, String colour, int top) {
        double width = LONGEST * value / Math.max(figure.agora(), figure.dovecot());
        return String.format(Locale.ROOT, """
                <g transform="translate(430 %d)"><rect width="%.1f" height="15" fill="%s"/><text x="%.1f" dx="6" y="12">%s %s %s</text></g>
                """, top, width, colour, width, server, Figure.number(value), figure.unit());
    }
}
