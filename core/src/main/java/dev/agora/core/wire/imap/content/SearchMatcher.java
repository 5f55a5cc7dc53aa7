package dev.agora.core.wire.imap.content;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.Words;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.command.SequenceSet;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a message matches a search (RFC 9051 §6.4.4). Asks for the message's content only when a key needs it. Confined to one search.
 */
public final class SearchMatcher {
    private final SearchKey key;
    private final SearchContext context;
    private final Workspace workspace;
    private final IdentityHashMap<SequenceSet, SequenceSet> resolved = new IdentityHashMap<>();
    private final IdentityHashMap<SearchKey, TextHits> hitsOfKeys = new IdentityHashMap<>();
    private final Map<String, SearchText.Wanted> texts = new HashMap<>();

    /** A matcher of one key in one session. The text that it keeps between two keys counts in {@code workspace}. */
    public SearchMatcher(SearchKey key, SearchContext context, Workspace workspace) {
        this.workspace = workspace;
        this.key = key;
        this.context = context;
    }

    /**
     * Whether a message matches.
     *
     * @param sequence its message number
     * @param content what is in it; called at most once, and its bytes are asked for only when its summary is not enough
     */
    public boolean matches(long sequence, MessageRow row, Supplier<MessageContent> content) {
        return test(key, new Candidate(sequence, row, content));
    }

    private boolean test(SearchKey tested, Candidate candidate) {
        MessageRow row = candidate.row;
        return switch (tested) {
            case SearchKey.All all -> true;
            case SearchKey.And and -> and.keys().stream().allMatch(each -> test(each, candidate));
            case SearchKey.Or or -> or.keys().stream().anyMatch(each -> test(each, candidate));
            case SearchKey.Not not -> !test(not.key(), candidate);
            case SearchKey.Flag(String name) -> hasFlag(row, name);
            case SearchKey.Keyword(String name) -> hasFlag(row, name);
            case SearchKey.Recent recent -> context.isRecent().test(row.uid());
            case SearchKey.Numbers(SequenceSet set) -> contains(set, candidate.sequence, context.largestSequence());
            case SearchKey.Uids(SequenceSet set) -> contains(set, row.uid().value(), context.largestUid());
            case SearchKey.SavedResult saved -> context.isSaved().test(row.uid());
            case SearchKey.Date date -> matchesDate(date, candidate);
            case SearchKey.Header header ->
                holds(
                        hitsOfKeys.computeIfAbsent(header, _ -> HeaderHits.of(header, context.hits())),
                        candidate,
                        read -> read.hasHeader(header.field(), wanted(header.text())));
            case SearchKey.Body body ->
                holds(
                        hits(body, Words.Field.BODY, body.text()),
                        candidate,
                        read -> read.bodyContains(wanted(body.text())));
            case SearchKey.Text text ->
                holds(hits(text, Words.Field.TEXT, text.text()), candidate, read -> read.contains(wanted(text.text())));
            case SearchKey.Larger(long octets) -> row.octets() > octets;
            case SearchKey.Smaller(long octets) -> row.octets() < octets;
            case SearchKey.ModSeq(long least) -> row.modSeq().value() >= least;
            case SearchKey.Older older -> older.range(context.now()).contains(row.internalDate());
            case SearchKey.Younger younger -> younger.range(context.now()).contains(row.internalDate());
            case SearchKey.EmailIdentity(String id) -> Ids.of(row.email()).equals(id);
            case SearchKey.ThreadIdentity(String id) -> Ids.of(row.thread()).equals(id);
        };
    }

    private static boolean hasFlag(MessageRow row, String name) {
        return row.flags().stream().anyMatch(name::equalsIgnoreCase);
    }

    private SearchText.Wanted wanted(String text) {
        return texts.computeIfAbsent(text, SearchText.Wanted::of);
    }

    private TextHits hits(SearchKey asking, Words.Field where, String text) {
        return hitsOfKeys.computeIfAbsent(asking, _ -> context.hits().apply(new Words(where, text)));
    }

    private static boolean holds(TextHits hits, Candidate candidate, Predicate<SearchText> read) {
        long email = candidate.row.email().value();
        return hits.may().test(email) && (!hits.open().test(email) || candidate.read(read::test));
    }

    private boolean contains(SequenceSet set, long number, long max) {
        // The same set is asked for each message: resolve it once.
        return resolved.computeIfAbsent(set, unresolved -> unresolved.resolve(max))
                .containsResolved(number);
    }

    private static boolean matchesDate(SearchKey.Date date, Candidate candidate) {
        Optional<Instant> instant = switch (date.of()) {
            case INTERNAL -> Optional.of(candidate.row.internalDate());
            case SAVED -> Optional.of(candidate.row.saved());
            case SENT ->
                candidate
                        .read(SearchText::sentDay)
                        .map(day -> day.atStartOfDay().toInstant(ZoneOffset.UTC));
        };
        return instant.filter(date.range()::contains).isPresent();
    }

    /** One message under test; loads its text when first asked. */
    private final class Candidate {
        private final long sequence;
        private final MessageRow row;
        private final Supplier<MessageContent> content;
        private @Nullable SearchText text;

        private Candidate(long sequence, MessageRow row, Supplier<MessageContent> content) {
            this.sequence = sequence;
            this.row = row;
            this.content = content;
        }

        /** Has a key look through the text, which may be long: others get their turn before. */
        private <T> T read(Function<SearchText, T> key) {
            long kept = text == null ? 0 : text.heapOctets();
            workspace.take(kept);
            try {
                Turns.next();
                if (text == null) {
                    text = new SearchText(content.get());
                }
                return key.apply(text);
            } finally {
                workspace.release(kept);
            }
        }
    }
}
