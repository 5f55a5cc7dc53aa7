package dev.agora.core.mime;

import dev.agora.core.model.LinearText;
import java.nio.charset.Charset;
import java.util.Set;
import org.jsoup.nodes.Entities;

/**
 * The text that a browser shows of HTML, blocks on lines of their own, and behind it what the HTML says of pictures and links. It never fails, and reads
 * each character a few times at most: no tree is made of the elements. Confined to one text. Source: WHATWG HTML §13.2.5.
 */
public final class VisibleText {
    /** Elements whose begin and end do not part words. */
    private static final Set<String> INLINE = Set.of(
            "a", "abbr", "acronym", "b", "bdi", "bdo", "big", "cite", "code", "data", "del", "dfn", "em", "font", "i",
            "ins", "kbd", "mark", "nobr", "q", "s", "samp", "small", "span", "strike", "strong", "sub", "sup", "time",
            "tt", "u", "var", "wbr");
    /** Elements whose text nobody sees. */
    private static final Set<String> HIDDEN = Set.of("script", "style", "title");

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final int LONGEST_REFERENCE = 40;
    private static final int LONGEST_LEGACY_NAME = 6;

    private final String html;
    private final StringBuilder text;
    private final StringBuilder said = new StringBuilder();
    private int at;

    private VisibleText(String html) {
        this.html = html;
        this.text = new StringBuilder(html.length() / 2);
    }

    /** The text, and behind it the descriptions of pictures and links. */
    public static String of(String html) {
        VisibleText read = new VisibleText(html).read();
        return read.text.append(' ').append(read.said).toString();
    }

    /** The text alone. */
    static String withoutDescriptions(String html) {
        return new VisibleText(html).read().text.toString();
    }

    private VisibleText read() {
        while (at < html.length()) {
            int mark = endOf("<", at, 0);
            decode(at, mark, text);
            at = mark;
            if (mark < html.length()) {
                markup(letterAt(mark + 1));
            }
        }
        return this;
    }

    private void markup(char next) {
        if (html.startsWith("<!--", at)) {
            at = endOf("-->", at + 2, 3);
        } else if (next == '!' || next == '?') {
            at = endOf(">", at, 1);
        } else if (next == '/' || isLetter(next)) {
            element(next == '/');
        } else {
            text.append('<');
            at++;
        }
    }

    private void element(boolean isEnd) {
        int begin = isEnd ? at + 2 : at + 1;
        at = begin;
        while (isLetter(letterAt(at)) || isDigit(letterAt(at))) {
            at++;
        }
        String name = LinearText.lower(html.substring(begin, at));
        attributes();
        if (!isEnd && HIDDEN.contains(name)) {
            hide(name);
        } else if (!INLINE.contains(name)) {
            text.append('\n');
        }
    }

    private void hide(String name) {
        do {
            at = endOf("</", at, 2);
        } while (at < html.length() && !html.regionMatches(true, at, name, 0, name.length()));
        at = endOf(">", at, 1);
    }

    /** Goes behind the end of the tag, which is no {@code >} inside of quotes. */
    private void attributes() {
        while (at < html.length() && html.charAt(at) != '>') {
            int begin = at;
            while (isPartOfName(letterAt(at))) {
                at++;
            }
            boolean isShown = isNamed("alt", begin) || isNamed("title", begin);
            if (at == begin) {
                at++;
            } else if (skipsTo('=')) {
                value(isShown);
            }
        }
        at++;
    }

    private boolean isNamed(String name, int begin) {
        return at - begin == name.length() && html.regionMatches(true, begin, name, 0, name.length());
    }

    /** Goes behind the sign when it is next, with blanks before it and after it. */
    private boolean skipsTo(char sign) {
        blanks();
        if (letterAt(at) != sign) {
            return false;
        }
        at++;
        blanks();
        return true;
    }

    private void blanks() {
        while (at < html.length() && html.charAt(at) <= ' ') {
            at++;
        }
    }

    private void value(boolean isShown) {
        char quote = letterAt(at);
        boolean isQuoted = quote == '"' || quote == '\'';
        int begin = isQuoted ? at + 1 : at;
        int end = begin;
        if (isQuoted) {
            end = endOf(String.valueOf(quote), begin, 0);
        } else {
            while (end < html.length() && html.charAt(end) > ' ' && html.charAt(end) != '>') {
                end++;
            }
        }
        if (isShown) {
            decode(begin, end, said);
            said.append(' ');
        }
        at = isQuoted ? end + 1 : end;
    }

    /** Behind so many letters of what is looked for; the end of the text when it is not there, as for browsers. */
    private int endOf(String wanted, int from, int letters) {
        int found = html.indexOf(wanted, from);
        return found < 0 ? html.length() : found + letters;
    }

    /** Appends a piece of text with its character references decoded. */
    private void decode(int from, int to, StringBuilder out) {
        int next = from;
        int reference = html.indexOf('&', from, to);
        while (reference >= 0) {
            out.append(html, next, reference);
            next = reference(reference, to, out);
            reference = html.indexOf('&', next, to);
        }
        out.append(html, next, to);
    }

    /** Decodes one reference and returns where the text goes on; what is none stays as it is. */
    private int reference(int from, int to, StringBuilder out) {
        int limit = Math.min(to, from + LONGEST_REFERENCE);
        int end = from + 1;
        while (end < limit && (isLetter(html.charAt(end)) || isDigit(html.charAt(end)) || html.charAt(end) == '#')) {
            end++;
        }
        String name = html.substring(from + 1, end);
        if (!name.startsWith("#") && (end == to || html.charAt(end) != ';')) {
            name = legacyName(name);
            end = from + 1 + name.length();
        }
        String meant = name.startsWith("#") ? numbered(name.substring(1)) : Entities.getByName(name);
        if (meant.isEmpty()) {
            out.append('&');
            return from + 1;
        }
        out.append(meant);
        return end < to && html.charAt(end) == ';' ? end + 1 : end;
    }

    /** The longest beginning that is a reference without a semicolon; empty when none is (WHATWG HTML §13.2.5.73). */
    private static String legacyName(String letters) {
        int length = Math.min(letters.length(), LONGEST_LEGACY_NAME);
        while (length > 0 && !Entities.isBaseNamedEntity(letters.substring(0, length))) {
            length--;
        }
        return letters.substring(0, length);
    }

    /** Empty when the number is no character. It throws nothing, because a text may have millions of broken references. */
    private static String numbered(String number) {
        boolean isHexadecimal = number.startsWith("x") || number.startsWith("X");
        int radix = isHexadecimal ? 16 : 10;
        String digits = isHexadecimal ? number.substring(1) : number;
        if (digits.isEmpty()) {
            return "";
        }
        int code = 0;
        for (int index = 0; index < digits.length(); index++) {
            int digit = Character.digit(digits.charAt(index), radix);
            code = code * radix + digit;
            if (digit < 0 || code > Character.MAX_CODE_POINT) {
                return "";
            }
        }
        return code >= 0x80 && code < 0xA0
                ? new String(new byte[] {(byte) code}, WINDOWS) // WHATWG HTML §13.2.5.80
                : Character.toString(code);
    }

    private char letterAt(int index) {
        return index < html.length() ? html.charAt(index) : ' ';
    }

    private static boolean isPartOfName(char letter) {
        return letter > ' ' && letter != '=' && letter != '>' && letter != '/';
    }

    private static boolean isLetter(char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
    }

    private static boolean isDigit(char letter) {
        return letter >= '0' && letter <= '9';
    }
}
