package dev.agora.core.search;

/**
 * The index's answer for a text: the messages that may contain it, and those that must be read to be sure. Does not
 * change.
 *
 * @param may all others lack the text
 * @param open of those in {@code may}, the others have it
 */
public record TextHits(FoundEmails may, FoundEmails open) {
    /** Nothing is known. */
    public static final TextHits UNKNOWN = new TextHits(FoundEmails.ALL, FoundEmails.ALL);

    /** Whether the index may lack messages, so that a later answer may leave fewer to be read. */
    public boolean isIncomplete() {
        return may.isOthers();
    }
}
