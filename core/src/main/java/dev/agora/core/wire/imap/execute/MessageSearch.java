package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.content.MessageContent;
import dev.agora.core.wire.imap.content.SearchContext;
import dev.agora.core.wire.imap.content.SearchMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the messages of the selected mailbox that match a key. Confined to one command. */
final class MessageSearch {
    private static final Position LATEST = new Position(Long.MAX_VALUE);

    private final Client client;
    private final SelectedMailbox mailbox;
    private final List<String> unavailable = new ArrayList<>();
    private boolean lacksExpunged;

    MessageSearch(Client client) {
        this.client = client;
        this.mailbox = client.selected();
    }

    /**
     * What matches; empty when the command was answered with a reason, or nobody waits any more. A message that another client has expunged matches nothing
     * (RFC 2180 §4.3), because the indexes of flags and words no longer know it.
     */
    Optional<UidSet> find(String tag, SearchKey key) {
        return matching(tag, key).map(found -> {
            // Read after the search, so that an expunge during the search counts too.
            UidSet present = mailbox.presentAt(LATEST);
            lacksExpunged = present.size() < mailbox.uids().size();
            return found.and(present);
        });
    }

    /** Ends the command that searched, and tells when expunged messages were left out (RFC 5530 §3). */
    void ok(String tag, String command) {
        client.ok(tag, lacksExpunged ? "[EXPUNGEISSUED] " + command : command);
    }

    private Optional<UidSet> matching(String tag, SearchKey key) {
        if (SearchKey.asksModSeq(key)) {
            client.useCondstore();
        }
        TextHints hints = new TextHints(client.services.search(), client.account());
        SearchScope scope = SearchScope.of(key, mailbox, hints);
        if (scope.isExact()) {
            return Optional.of(scope.uids());
        }
        SearchContext context = new SearchContext(
                mailbox.uids().size(),
                mailbox.uids().last(),
                client.services.sources().clock().instant(),
                mailbox::isRecent,
                mailbox.saved()::contains,
                hints::of);
        SearchMatcher matcher = new SearchMatcher(key, context);
        UidSet.Builder found = new UidSet.Builder();
        mailbox.withSummaries(scope.uids(), (row, summary) -> {
            if (matcher.matches(
                    mailbox.view().numberOf(row.uid()),
                    row,
                    () -> content(row, summary.get().map(EncodedSummary::decode)))) {
                found.add(row.uid().value());
            }
        });
        if (!unavailable.isEmpty()) {
            client.out.tagged(tag, "NO [UNAVAILABLE] " + unavailable.getFirst());
        }
        return unavailable.isEmpty() && !client.connection.isClosing() ? Optional.of(found.build()) : Optional.empty();
    }

    private MessageContent content(MessageRow row, Optional<Summary> summary) {
        Supplier<MessageBytes> bytes = () -> bytes(row);
        return summary.map(known -> MessageContent.of(known, bytes)).orElseGet(() -> MessageContent.of(bytes.get()));
    }

    /** A message that is not to be had matches nothing: its octets are zeros. */
    private MessageBytes bytes(MessageRow row) {
        return switch (client.mail.bytes(row)) {
            case MessageRead.Found(MessageBytes bytes) -> bytes;
            case MessageRead.Gone _ -> MessageBytes.of(new byte[(int) row.octets()]);
            case MessageRead.Unavailable(String text) -> {
                unavailable.add(text);
                yield MessageBytes.of(new byte[(int) row.octets()]);
            }
        };
    }
}
