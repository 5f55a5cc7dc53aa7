package dev.agora.core.bootstrap.terminal;

import java.util.regex.Pattern;

/** Marks states in what a command prints: green is well, yellow needs a look, red has failed. The words say the same without it. Pure. */
public enum Colours {
    /** Plain text. */
    NONE,
    /** The escape sequences of ECMA-48 §8.3.117. */
    TERMINAL;

    private static final Pattern ESCAPE = Pattern.compile("\033\\[\\d+m");

    /** Colours on a terminal that can show them, unless {@code NO_COLOR} has a value (no-color.org). */
    public static Colours of(Environment environment) {
        boolean isRefused =
                !environment.variables().getOrDefault("NO_COLOR", "").isEmpty()
                        || environment.variables().getOrDefault("TERM", "dumb").equals("dumb");
        return environment.isTerminal() && !isRefused ? TERMINAL : NONE;
    }

    /** How many columns a text takes, with or without colours. */
    public static int width(String text) {
        return ESCAPE.matcher(text).replaceAll("").length();
    }

    /** The text in green. */
    public String good(String text) {
        return paint(32, text);
    }

    /** The text in yellow. */
    public String warning(String text) {
        return paint(33, text);
    }

    /** The text in red. */
    public String bad(String text) {
        return paint(31, text);
    }

    /** The state of a member or a coordinator, in the word of the API. */
    public String state(String word) {
        return switch (word) {
            case "alive", "up" -> good(word);
            case "suspect", "degraded" -> warning(word);
            case "down", "stopped" -> bad(word);
            default -> word;
        };
    }

    private String paint(int colour, String text) {
        return this == NONE ? text : "\033[" + colour + "m" + text + "\033[0m";
    }
}
