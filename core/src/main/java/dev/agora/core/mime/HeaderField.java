package dev.agora.core.mime;

/**
 * A header field, a character for each octet (RFC 5322 §2.2).
 *
 * @param name as written
 * @param raw all between the colon and the field's last line end, folds included
 */
public record HeaderField(String name, String raw) {
    /** Whether the value is as long as any that is read, so that its end may be missing. */
    public boolean isCut() {
        return raw.length() >= HeaderBlock.LONGEST_VALUE;
    }

    /** The value on one line, trimmed. */
    public String value() {
        char[] letters = raw.toCharArray();
        int length = 0;
        for (char letter : letters) {
            if (letter != '\r' && letter != '\n' && letter != 0) {
                letters[length++] = letter;
            }
        }
        return new String(letters, 0, length).strip();
    }
}
