package dev.agora.core.mime;

import dev.agora.core.model.LinearText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A subject without what mail programs put around it (RFC 5256 §2.1): {@code Re: [list] Fwd: lunch (fwd)} is {@code lunch}.
 *
 * @param text in small letters
 * @param isReply whether something said that it is a reply or was forwarded
 */
public record BaseSubject(String text, boolean isReply) {
    private static final int MOST_CHARACTERS = 1000;
    private static final String BLOB = "\\[[^\\[\\]]*+\\]\\s*+";
    private static final Pattern BLANKS = Pattern.compile("\\s{2,}+|[\\t-\\r]");
    private static final int LONGEST_TRAILER = "(fwd)\u2028".length(); // A $ also matches before a last line separator.
    private static final Pattern TRAILER = Pattern.compile("(?:\\s|\\(fwd\\))$");
    private static final Pattern LEADER =
            Pattern.compile("^(?:\\s|(?:" + BLOB + ")*(?:re|fwd?)\\s*+(?:" + BLOB + ")?:)");
    private static final Pattern PREFIX = Pattern.compile("^" + BLOB + "(?=[^\\s])");

    /** Of a Subject field with its encoded words decoded. */
    public static BaseSubject of(String subject) {
        String text = subject.length() > MOST_CHARACTERS ? subject.substring(0, MOST_CHARACTERS) : subject;
        text = LinearText.lower(BLANKS.matcher(text).replaceAll(" "));
        boolean isReply = false;
        while (true) {
            Matcher trailer = TRAILER.matcher(text);
            if (trailer.find(Math.max(0, text.length() - LONGEST_TRAILER))) {
                isReply |= !trailer.group().isBlank();
                text = text.substring(0, trailer.start());
                continue;
            }
            Matcher leader = LEADER.matcher(text);
            if (leader.lookingAt()) {
                isReply |= !leader.group().isBlank();
                text = text.substring(leader.end());
                continue;
            }
            Matcher prefix = PREFIX.matcher(text);
            if (prefix.lookingAt()) {
                text = text.substring(prefix.end());
                continue;
            }
            if (!text.startsWith("[fwd:") || !text.endsWith("]")) {
                return new BaseSubject(text, isReply);
            }
            isReply = true;
            text = text.substring("[fwd:".length(), text.length() - 1);
        }
    }
}
