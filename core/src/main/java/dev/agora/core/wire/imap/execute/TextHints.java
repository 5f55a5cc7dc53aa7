package dev.agora.core.wire.imap.execute;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.WordSearch;
import dev.agora.core.search.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Narrows a text search by the search index, so that messages without the text need not be read. Each text is asked for
 * once. Confined to one round of a search.
 */
final class TextHints {
    /** Enough to add the latest mail to the index. */
    private static final Duration MESSAGE_WAIT = Duration.ofMillis(200);

    private static final Duration HEADER_WAIT = Duration.ofMillis(50);

    private final WordSearch search;
    private final AccountId account;
    private final Workspace workspace;
    private final Map<Words, TextHits> known = new HashMap<>();
    private final boolean mayWait;

    TextHints(WordSearch search, AccountId account, Workspace workspace, boolean mayWait) {
        this.mayWait = mayWait;
        this.workspace = workspace;
        this.search = search;
        this.account = account;
    }

    /** Whether one of the answers so far is {@link TextHits#isIncomplete incomplete}. */
    boolean areIncomplete() {
        return known.values().stream().anyMatch(TextHits::isIncomplete);
    }

    /** Those that have a text in a field of the index. Nothing is known of a text without terms, or when the answer has no room in memory. */
    TextHits of(Words text) {
        if (!text.hasTerms()) {
            return TextHits.UNKNOWN; // Not among the known answers, where it would look like an index that is behind.
        }
        return known.computeIfAbsent(text, asked -> {
            Turns.next();
            boolean isCheap = asked.field() != Words.Field.BODY && asked.field() != Words.Field.TEXT;
            Duration wait = isCheap ? HEADER_WAIT : MESSAGE_WAIT;
            TextHits hits = search.holding(account, asked, mayWait ? wait : Duration.ZERO);
            return workspace.tryTake(hits.may().heapOctets() + hits.open().heapOctets()) ? hits : TextHits.UNKNOWN;
        });
    }
}
