package dev.agora.core.mime;

/** Lines in a message's bytes: ended by LF, with or without CR before it. */
final class Lines {
    private Lines() {}

    /** Where the line after the one at {@code line} begins; {@code limit} when there is none. */
    static int next(MessageBytes bytes, int line, int limit) {
        return Math.min(bytes.indexOf((byte) '\n', line, limit) + 1, limit);
    }

    /** Whether the line from {@code line} to before {@code next} is a line end alone. */
    static boolean isEmpty(MessageBytes bytes, int line, int next) {
        int text = next - line == 2 && bytes.at(line) == '\r' ? line + 1 : line;
        return next - text == 1 && bytes.at(text) == '\n';
    }

    /** The end of what comes before {@code line} without the line end between. */
    static int endBefore(MessageBytes bytes, int line, int start) {
        int end = line;
        if (end > start && bytes.at(end - 1) == '\n') {
            end--;
            if (end > start && bytes.at(end - 1) == '\r') {
                end--;
            }
        }
        return end;
    }
}
