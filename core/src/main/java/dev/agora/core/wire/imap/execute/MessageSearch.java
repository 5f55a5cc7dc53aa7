package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.content.MessageContent;
import dev.agora.core.wire.imap.content.SearchContext;
import dev.agora.core.wire.imap.content.SearchMatcher;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the messages of the selected mailbox that match a key. Confined to one command. */
final class MessageSearch {
    private static final Duration SHORTEST_ROUND = Duration.ofMillis(500);

    /** A round also lasts so many times as long as asking the indexes took, however many keys and messages there are. */
    private static final int ROUND_TIMES = 8;

    /** Messages that are read before a search looks whether it can end, or should ask again. Portions grow by so many while only the end matters. */
    private static final int PORTION = 400;

    private final Client client;
    private final SelectedMailbox mailbox;
    private final Instant now;
    private @Nullable String unavailable;
    private boolean lacksExpunged;

    MessageSearch(Client client) {
        this.client = client;
        this.mailbox = client.selected();
        this.now = client.services.sources().clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /**
     * The wanted matches, and perhaps others; empty when the command was answered with a reason, or nobody waits any more. A message that another client has
     * expunged matches nothing (RFC 2180 §4.3), because the indexes of flags and words no longer know it.
     */
    Optional<UidSet> find(String tag, SearchKey key, WantedMatches wanted) {
        return matching(tag, key, wanted).flatMap(found -> {
            // Read after the search, so that an expunge during the search counts too.
            UidSet present = mailbox.present();
            lacksExpunged = present.size() < mailbox.uids().size();
            // A message that was not read may have to take the place of an expunged one.
            boolean isEnough = wanted.areAll() || found.without(present).isEmpty();
            return isEnough ? Optional.of(found.and(present)) : find(tag, key, WantedMatches.ALL);
        });
    }

    /** Ends the command that searched, and tells when expunged messages were left out (RFC 5530 §3). */
    void ok(String tag, String command) {
        client.ok(tag, lacksExpunged ? "[EXPUNGEISSUED] " + command : command);
    }

    private Optional<UidSet> matching(String tag, SearchKey key, WantedMatches wanted) {
        if (key.has(SearchKey.ModSeq.class)) {
            client.useCondstore();
        }
        SearchScope scope = SearchScope.atMost(mailbox.uids());
        for (boolean isFirst = true; goesOn() && !wanted.next(scope, 1).isEmpty(); isFirst = false) {
            scope = round(key, wanted, scope, isFirst);
        }
        if (unavailable != null) {
            client.out.tagged(tag, "NO [UNAVAILABLE] " + unavailable);
        }
        return Optional.of(scope.sure()).filter(_ -> goesOn());
    }

    private boolean goesOn() {
        return unavailable == null && !client.connection.isClosing();
    }

    /**
     * Asks the indexes, and reads the messages that they leave open. While the search index is behind, a round ends after a while, so that the next one
     * can ask again: the index catches up from the oldest message, and a search mostly reads from the newest (ADR 123).
     */
    private SearchScope round(SearchKey key, WantedMatches wanted, SearchScope before, boolean isFirst) {
        Ticker ticker = client.services.sources().ticker();
        try (Workspace hits = new Workspace(client.transport.roomToKeep(client.account()))) {
            long begun = ticker.nanos();
            TextHints hints = new TextHints(client.services.search(), client.account(), hits, isFirst);
            SearchScope scope = new SearchNarrowing(mailbox, hints, now)
                    .of(key, before.open())
                    .or(SearchScope.exactly(before.sure()));
            long roundNanos = SHORTEST_ROUND.toNanos() + ROUND_TIMES * (ticker.nanos() - begun);
            SearchMatcher matcher = matcher(key, hints);
            boolean isBehind = hints.areIncomplete();
            UidSet next = wanted.next(scope, isBehind || !wanted.areAll() ? PORTION : Integer.MAX_VALUE);
            while (true) {
                scope = scope.afterReading(next, read(matcher, next));
                next = wanted.next(scope, isBehind ? PORTION : PORTION + next.size());
                if (next.isEmpty() || !goesOn() || (isBehind && ticker.nanos() - begun > roundNanos)) {
                    return scope;
                }
            }
        }
    }

    private SearchMatcher matcher(SearchKey key, TextHints hints) {
        SearchContext context = new SearchContext(
                mailbox.uids().size(),
                mailbox.uids().last(),
                now,
                mailbox::isRecent,
                mailbox.saved()::contains,
                hints::of);
        return new SearchMatcher(key, context, client.workspace());
    }

    private UidSet read(SearchMatcher matcher, UidSet some) {
        UidSet.Builder found = new UidSet.Builder();
        mailbox.withContents(some, message -> {
            if (matches(matcher, message)) {
                found.add(message.row().uid().value());
            }
        });
        return found.build();
    }

    /** A message whose bytes are needed and not to be had matches nothing. */
    private boolean matches(SearchMatcher matcher, LazyMessage message) {
        try {
            return matcher.matches(mailbox.view().numberOf(message.row().uid()), message.row(), () -> content(message));
        } catch (NoBytes absent) {
            return false;
        }
    }

    private MessageContent content(LazyMessage message) {
        Supplier<MessageBytes> bytes = () -> bytes(message.bytes().get());
        return message.summary()
                .get()
                .map(known -> MessageContent.of(known, bytes))
                .orElseGet(() -> MessageContent.of(bytes.get()));
    }

    private MessageBytes bytes(MessageRead read) {
        return switch (read) {
            case MessageRead.Found(MessageBytes bytes, var _) -> bytes;
            case MessageRead.Gone _ -> throw new NoBytes();
            case MessageRead.Unavailable(String text) -> {
                unavailable = text;
                throw new NoBytes();
            }
        };
    }

    /** Ends the match of one message. */
    private static final class NoBytes extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoBytes() {
            super(null, null, false, false);
        }
    }
}
