package dev.agora.core.search;

import dev.agora.core.model.AccountId;
import java.time.Duration;
import java.util.Optional;

/** Finds messages by their words. Safe for all threads; may block. */
public interface WordSearch {
    /**
     * Tells of each message id of an account whether the message has the words, as of the account's state when the call began. Empty when the index did
     * not get there within {@code timeout}: it goes on reading, so a later call finds it further.
     */
    Optional<FoundEmails> find(AccountId account, Words words, Duration timeout);

    /**
     * Tells which messages have a text, in letters of any size, in a field. Here {@code TEXT} stands for {@code HEADERS} and {@code BODY}. Waits for the index at most
     * {@code timeout}; what is not in by then must be read.
     */
    TextHits holding(AccountId account, Words text, Duration timeout);

    /** Why an index on this node cannot follow the mail, with the remedy; empty when it can, or is another node's. Does not block. */
    default Optional<String> trouble() {
        return Optional.empty();
    }
}
