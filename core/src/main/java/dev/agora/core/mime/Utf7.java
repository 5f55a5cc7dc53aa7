package dev.agora.core.mime;

import dev.agora.core.model.LinearText;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads UTF-7, which Java lacks: US-ASCII with runs of {@code +}base64 of UTF-16{@code -}. Never fails. Pure. Source: RFC 2152. */
public final class Utf7 {
    private static final Set<String> NAMES = Set.of("utf-7", "utf7", "csutf7", "unicode-1-1-utf-7", "csunicode11utf7");

    /** A run ends at the first character that is not base64, and takes that one with it only when it is a hyphen. */
    private static final Pattern RUN = Pattern.compile("\\+([A-Za-z0-9+/]*+)-?");

    private Utf7() {}

    /** Whether the name of a charset means UTF-7. */
    public static boolean isNamed(String charset) {
        return DecodedText.isAscii(charset) && NAMES.contains(LinearText.lower(charset));
    }

    /** The text with its runs decoded; half a character becomes U+FFFD. */
    static String decode(String written) {
        return RUN.matcher(written).replaceAll(run -> Matcher.quoteReplacement(text(run)));
    }

    private static String text(MatchResult run) {
        if (run.group(1).isEmpty()) {
            return "+";
        }
        Slice base64 = DecodedText.slice(run.group(1));
        return new String(TransferEncoding.base64(base64, Integer.MAX_VALUE).toByteArray(), StandardCharsets.UTF_16BE);
    }
}
