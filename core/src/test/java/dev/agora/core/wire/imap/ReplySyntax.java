package dev.agora.core.wire.imap;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that a client can tell a server's replies apart, and the strings and lists within them. Source: RFC 9051 §9. */
final class ReplySyntax {
    private static final Pattern STATUS = Pattern.compile("\\S+ (OK|NO|BAD|BYE) [^\\x00\\r\\n]+\\r\\n");
    private static final Pattern TOKEN = Pattern.compile(
            "\"(?:[^\\x00\\r\\n\"\\\\]++|\\\\[\"\\\\])*+\"|~?\\{(?<octets>\\d+)}\\r\\n|[ -~&&[^\"{]]|\\r\\n");

    private ReplySyntax() {}

    /** Checks all that a session was sent, up to its goodbye. */
    static void check(byte[] replies) {
        String text = new String(replies, StandardCharsets.ISO_8859_1);
        Matcher status = STATUS.matcher(text);
        for (int at = 0; at < text.length(); ) {
            at = status.region(at, text.length()).lookingAt() ? status.end() : endOfData(text, at);
        }
        require(text.contains("\r\n* BYE "), "a goodbye", text, text.length());
    }

    private static int endOfData(String text, int start) {
        require(text.startsWith("* ", start), "a reply", text, start);
        Matcher token = TOKEN.matcher(text);
        int depth = 0;
        int at = start;
        while (!text.startsWith("\r\n", at)) {
            require(token.region(at, text.length()).lookingAt(), "an atom or a string", text, at);
            depth += text.charAt(at) == '(' ? 1 : 0;
            depth -= text.charAt(at) == ')' ? 1 : 0;
            String octets = token.group("octets");
            at = token.end() + (octets == null ? 0 : Integer.parseInt(octets));
        }
        require(depth == 0, "the end of all lists", text, at);
        return at + 2;
    }

    private static void require(boolean isThere, String expected, String text, int at) {
        if (!isThere) {
            throw new AssertionError("expected " + expected + " between " + text.substring(Math.max(0, at - 80), at)
                    + " and " + text.substring(at, Math.min(text.length(), at + 80)));
        }
    }
}
