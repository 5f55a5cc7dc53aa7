package dev.agora.core.wire.imap.execute;

import dev.agora.core.model.UidSet;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.Words;
import dev.agora.core.wire.imap.command.SearchKey;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The messages that can match a search, found without reading them: by UID, number, system flag, date of arrival, the log of changes and the search index.
 *
 * @param isExact whether all of them match, so that none need be read
 */
record SearchScope(UidSet uids, boolean isExact) {
    /** Narrows the messages of the selected mailbox down. */
    static SearchScope of(SearchKey key, SelectedMailbox mailbox, TextHints hints) {
        UidSet all = mailbox.uids();
        return switch (key) {
            case SearchKey.All _ -> new SearchScope(all, true);
            case SearchKey.And and -> {
                SearchScope scope = new SearchScope(all, true);
                for (SearchKey part : and.keys()) {
                    SearchScope other = of(part, mailbox, hints);
                    scope = new SearchScope(scope.uids.and(other.uids), scope.isExact && other.isExact);
                }
                yield scope;
            }
            case SearchKey.Or or -> {
                SearchScope scope = new SearchScope(UidSet.EMPTY, true);
                for (SearchKey part : or.keys()) {
                    SearchScope other = of(part, mailbox, hints);
                    scope = new SearchScope(scope.uids.or(other.uids), scope.isExact && other.isExact);
                }
                yield scope;
            }
            case SearchKey.Not not -> {
                SearchScope scope = of(not.key(), mailbox, hints);
                yield scope.isExact ? new SearchScope(all.without(scope.uids), true) : new SearchScope(all, false);
            }
            case SearchKey.Flag(String name)
            when name.startsWith("\\") -> new SearchScope(mailbox.withFlag(mailbox.uids(), name), true);
            case SearchKey.Recent _ -> new SearchScope(mailbox.recent(), true);
            case SearchKey.Numbers numbers -> new SearchScope(numbers.set().ofNumbers(all), true);
            case SearchKey.Uids uids -> new SearchScope(uids.set().ofUids(all), true);
            case SearchKey.SavedResult _ -> new SearchScope(mailbox.saved().and(all), true);
            case SearchKey.ModSeq(long least) -> new SearchScope(mailbox.changedAmong(all, least - 1), false);
            case SearchKey.Header header ->
                new SearchScope(
                        mailbox.withEmails(hints.of(new Words(Words.Field.HEADERS, header.text()))
                                .may()),
                        false);
            case SearchKey.Body body -> of(hints.of(new Words(Words.Field.BODY, body.text())), mailbox);
            case SearchKey.Text text -> of(hints.of(new Words(Words.Field.TEXT, text.text())), mailbox);
            case SearchKey.Flag _,
                    SearchKey.Date _,
                    SearchKey.Larger _,
                    SearchKey.Smaller _,
                    SearchKey.Older _,
                    SearchKey.Younger _,
                    SearchKey.EmailIdentity _,
                    SearchKey.ThreadIdentity _ -> new SearchScope(all, false);
        };
    }

    /** Narrows it down further when the whole search asks for mail since a day. */
    SearchScope byDate(SearchKey key, SelectedMailbox mailbox) {
        return firstDays(key)
                .max(Comparator.naturalOrder())
                .map(day -> new SearchScope(mailbox.receivedAmong(uids, day), false))
                .orElse(this);
    }

    /** Days before which no message can match. */
    private static Stream<LocalDate> firstDays(SearchKey key) {
        if (key instanceof SearchKey.Date date
                && date.of() == SearchKey.Date.Of.INTERNAL
                && date.relation() != SearchKey.Date.Relation.BEFORE) {
            return Stream.of(date.day());
        }
        return key instanceof SearchKey.And and ? and.keys().stream().flatMap(SearchScope::firstDays) : Stream.empty();
    }

    private static SearchScope of(TextHits hits, SelectedMailbox mailbox) {
        return new SearchScope(mailbox.withEmails(hits.may()), hits.open().isEmpty());
    }
}
