package dev.agora.core.wire.imap.content;

import dev.agora.core.model.Uid;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.Words;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The session state that a search needs besides the message.
 *
 * @param largestSequence number of messages the session knows
 * @param largestUid UID of the last one; 0 when there is none
 * @param now for OLDER and YOUNGER
 * @param isRecent whether the session counts a message as recent
 * @param isSaved whether a message is in the saved result
 * @param hits which messages have a text, as far as that is known without reading them
 */
public record SearchContext(
        long largestSequence,
        long largestUid,
        Instant now,
        Predicate<Uid> isRecent,
        Predicate<Uid> isSaved,
        Function<Words, TextHits> hits) {}
