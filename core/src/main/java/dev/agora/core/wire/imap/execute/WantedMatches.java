package dev.agora.core.wire.imap.execute;

import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.Page;
import dev.agora.core.wire.imap.command.SearchReturn;
import java.util.Set;

/** How many of the first matches and how many of the last ones a search must find. The messages between them need not be read. Pure. */
record WantedMatches(long first, long last) {
    static final WantedMatches ALL = new WantedMatches(0, Long.MAX_VALUE);

    /** Those that the reply depends on (RFC 9051 §6.4.4.1, RFC 9394 §3.2). */
    static WantedMatches of(ImapCommand.Search search) {
        Set<SearchReturn> returns = search.returns();
        if (returns.contains(SearchReturn.ALL)
                || returns.contains(SearchReturn.COUNT)
                || Set.of(SearchReturn.SAVE).containsAll(returns)) {
            return ALL;
        }
        return new WantedMatches(
                search.page()
                        .filter(page -> !page.isFromEnd())
                        .map(Page::reach)
                        .orElse(returns.contains(SearchReturn.MIN) ? 1L : 0L),
                search.page()
                        .filter(Page::isFromEnd)
                        .map(Page::reach)
                        .orElse(returns.contains(SearchReturn.MAX) ? 1L : 0L));
    }

    boolean areAll() {
        return equals(ALL);
    }

    /** The messages to read next, at most {@code most}; none when the wanted matches are known. */
    UidSet next(SearchScope scope, int most) {
        UidSet open = scope.open();
        if (scope.sure().within(1, open.first()).size() < first) {
            return open.first(most);
        }
        return scope.sure().within(open.last(), Uid.MAX).size() < last ? open.last(most) : UidSet.EMPTY;
    }
}
