package dev.agora.core.wire.imap.execute;

import static dev.agora.core.wire.imap.execute.SearchScope.atMost;
import static dev.agora.core.wire.imap.execute.SearchScope.exactly;

import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Turns;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.Words;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.content.HeaderHits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Finds the {@link SearchScope} of a key: by UID, number, id, flag, date of arrival, the log of changes and the search index. Confined to one round of a search. */
final class SearchNarrowing {
    /** A walk along a thread, the list of dates, the log of changes or the index of flags may cost half of reading all messages, and a search may have thousands of keys. */
    private static final int MOST_WALKS = 4;

    /** Ordinary searches have no more. Each flag is read anew, so a search with more takes turns. */
    private static final int FEW_KEYS = 8;

    private final SelectedMailbox mailbox;
    private final TextHints hints;
    private final Instant now;
    private int walks;
    private int keysSeen;

    /** {@code now} is in whole milliseconds, as dates of arrival are. */
    SearchNarrowing(SelectedMailbox mailbox, TextHints hints, Instant now) {
        this.mailbox = mailbox;
        this.hints = hints;
        this.now = now;
    }

    /** Narrows some messages of the selected mailbox down. */
    SearchScope of(SearchKey key, UidSet among) {
        if (++keysSeen > FEW_KEYS) {
            Turns.next();
        }
        return switch (key) {
            case SearchKey.All _ -> exactly(among);
            case SearchKey.And(var keys) -> ofAll(keys, among);
            case SearchKey.Or(var keys) -> ofAny(keys, among);
            case SearchKey.Not not -> of(not.key(), among).not(among);
            case SearchKey.Flag(String name) -> exactly(mailbox.withFlag(among, name));
            case SearchKey.Keyword(String name) -> walked(among, () -> mailbox.withKeyword(among, name));
            case SearchKey.Recent _ -> exactly(mailbox.recent().and(among));
            case SearchKey.Numbers numbers ->
                exactly(numbers.set().ofNumbers(mailbox.uids()).and(among));
            case SearchKey.Uids uids ->
                exactly(uids.set().ofUids(mailbox.uids()).and(among));
            case SearchKey.SavedResult _ -> exactly(mailbox.saved().and(among));
            case SearchKey.ModSeq(long least) ->
                atMost(least > 1 && mayWalk() ? mailbox.changedAmong(among, new Position(least - 1)) : among);
            case SearchKey.Date date when date.of() == SearchKey.Date.Of.INTERNAL -> ofReceived(date.range(), among);
            case SearchKey.Older older -> ofReceived(older.range(now), among);
            case SearchKey.Younger younger -> ofReceived(younger.range(now), among);
            case SearchKey.Header header -> ofText(HeaderHits.of(header, hints::of), among);
            case SearchKey.Body body -> ofText(hints.of(new Words(Words.Field.BODY, body.text())), among);
            case SearchKey.Text text -> ofText(hints.of(new Words(Words.Field.TEXT, text.text())), among);
            case SearchKey.EmailIdentity(String id) -> ofEmail(Ids.EMAIL.number(id), among);
            case SearchKey.ThreadIdentity(String id) -> ofThread(Ids.THREAD.number(id), among);
            case SearchKey.Date _, SearchKey.Larger _, SearchKey.Smaller _ -> atMost(among);
        };
    }

    /**
     * Dates of arrival come late and together: a narrow range is short, and a wide one is given up when few messages are left. Keywords come last, for their index
     * may have to read the whole mailbox first.
     */
    private SearchScope ofAll(List<SearchKey> keys, UidSet among) {
        SearchScope scope = exactly(among);
        TimeRange received = TimeRange.ALL;
        List<SearchKey> last = new ArrayList<>();
        for (SearchKey key : keys) {
            if (key instanceof SearchKey.Date date && date.of() == SearchKey.Date.Of.INTERNAL) {
                received = received.and(date.range());
            } else if (key.has(SearchKey.Keyword.class)) {
                last.add(key);
            } else {
                scope = scope.and(of(key, scope.may()));
            }
        }
        if (!received.equals(TimeRange.ALL)) {
            scope = scope.and(ofReceived(received, scope.may()));
        }
        for (SearchKey key : last) {
            scope = scope.and(of(key, scope.may()));
        }
        return scope;
    }

    private SearchScope ofAny(List<SearchKey> keys, UidSet among) {
        SearchScope scope = exactly(UidSet.EMPTY);
        for (SearchKey key : keys) {
            scope = scope.or(of(key, among));
        }
        return scope;
    }

    private SearchScope ofEmail(OptionalLong number, UidSet among) {
        List<EmailId> email = number.stream().mapToObj(EmailId::new).toList();
        return exactly(mailbox.withEmails(among, FoundEmails.of(email)));
    }

    private SearchScope ofThread(OptionalLong number, UidSet among) {
        if (number.isEmpty()) {
            return exactly(UidSet.EMPTY);
        }
        ThreadId thread = new ThreadId(number.getAsLong());
        return walked(among, () -> Optional.of(mailbox.inThread(thread).and(among)));
    }

    private SearchScope ofReceived(TimeRange range, UidSet among) {
        return walked(among, () -> mailbox.receivedAmong(among, range));
    }

    /** What a walk finds; nothing is known when there were too many walks, or this one is given up. */
    private SearchScope walked(UidSet among, Supplier<Optional<UidSet>> walk) {
        return mayWalk() ? walk.get().map(SearchScope::exactly).orElse(atMost(among)) : atMost(among);
    }

    private SearchScope ofText(TextHits hits, UidSet among) {
        UidSet may = hits.equals(TextHits.UNKNOWN) ? among : mailbox.withEmails(among, hits.may());
        return hits.open().isEmpty() ? exactly(may) : atMost(may);
    }

    private boolean mayWalk() {
        return walks++ < MOST_WALKS;
    }
}
