package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.Atom;
import dev.agora.core.model.LinearText;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import java.util.Collection;
import java.util.Map;

/** Keywords as JMAP names them, and flags as the store does (RFC 8621 §4.1.1). Pure. */
final class Keywords {
    private static final Map<String, String> FLAGS = Map.of(
            "$seen", "\\Seen",
            "$flagged", "\\Flagged",
            "$answered", "\\Answered",
            "$draft", "\\Draft");
    private static final int LONGEST = 255;

    private Keywords() {}

    /** The flag of a keyword. @throws MethodError when it is none */
    static String flag(String keyword) {
        if (!isKeyword(keyword)) {
            throw MethodError.invalidProperties(
                    "'" + keyword + "' is no keyword: 1 to " + LONGEST
                            + " characters of US-ASCII but ( ) { ] % * \" \\",
                    "keywords");
        }
        String lower = LinearText.lower(keyword);
        return FLAGS.getOrDefault(lower, lower);
    }

    /** Whether a message may have this keyword. */
    static boolean isKeyword(String text) {
        return text.length() <= LONGEST && Atom.is(text);
    }

    /** The keywords of a message. */
    static ObjectNode json(Collection<String> flags) {
        ObjectNode keywords = Json.object();
        for (String flag : flags) {
            String lower = LinearText.lower(flag);
            // IMAP's keyword $Seen is not its flag \Seen, which counts and filters go by.
            if (!FLAGS.containsKey(lower)) {
                keywords.put(lower.startsWith("\\") ? "$" + lower.substring(1) : lower, true);
            }
        }
        return keywords;
    }
}
