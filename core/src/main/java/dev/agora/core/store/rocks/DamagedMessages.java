package dev.agora.core.store.rocks;

import java.util.Optional;

/**
 * Counts the messages that were found damaged in a store since it was opened or replaced.
 *
 * @param repaired those that were replaced by a sound copy, or deleted
 * @param unreadable those that are still damaged, up to 10,000
 */
public record DamagedMessages(long repaired, int unreadable) {
    /** That messages cannot be read, with the remedy; empty when all can. */
    public Optional<String> trouble() {
        return unreadable == 0 ? Optional.empty() : Optional.of(words(unreadable));
    }

    static String words(int unreadable) {
        return "messages that are damaged on this disk, and of which no node in reach has a sound copy: " + unreadable
                + ". Start the nodes that are down, or run 'agora restore' on this node with a backup that has them; 'agora export' names those of an account";
    }
}
