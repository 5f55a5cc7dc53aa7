package dev.agora.core.model;

/** A word that IMAP writes without quotes. The keywords of both protocols are such words. Pure. Source: RFC 9051 §9 atom, RFC 8621 §4.1.1. */
public final class Atom {
    private Atom() {}

    /** Whether a text is one; the empty text is not. */
    public static boolean is(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (!mayHave(text.charAt(at))) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** Whether a character is an ATOM-CHAR. */
    public static boolean mayHave(int character) {
        return switch (character) {
            case '(', ')', '{', '%', '*', '"', '\\', ']' -> false;
            default -> character > ' ' && character <= '~';
        };
    }
}
