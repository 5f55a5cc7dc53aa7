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
 * once. Confined to one search.
 */
final class TextHints {
    /** Enough to open the index and add the latest mail. After a mass import, reading what it lacks takes about a third of the time that indexing it does. */
    private static final Duration MESSAGE_WAIT = Duration.ofSeconds(1);

    private static final Duration HEADER_WAIT = Duration.ofMillis(50);

    private final WordSearch search;
    private final AccountId account;
    private final Workspace workspace;
    private final Turns turns = new Turns();
    private final Map<Words, TextHits> known = new HashMap<>();

    TextHints(WordSearch search, AccountId account, Workspace workspace) {
        this.workspace = workspace;
        this.search = search;
        this.account = account;
    }

    /** Those that have a text in a field of the index. Nothing is known when the answer has no room in memory. */
    TextHits of(Words text) {
        return known.computeIfAbsent(text, asked -> {
            turns.next();
            boolean isCheap = asked.field() != Words.Field.BODY && asked.field() != Words.Field.TEXT;
            TextHits hits = search.holding(account, asked, isCheap ? HEADER_WAIT : MESSAGE_WAIT);
            return workspace.tryTake(hits.may().heapOctets() + hits.open().heapOctets()) ? hits : TextHits.UNKNOWN;
        });
    }
}
