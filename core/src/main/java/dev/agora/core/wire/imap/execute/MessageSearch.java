package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.content.MessageContent;
import dev.agora.core.wire.imap.content.SearchContext;
import dev.agora.core.wire.imap.content.SearchMatcher;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the messages of the selected mailbox that match a key. Confined to one command. */
final class MessageSearch {
    private final Client client;
    private final SelectedMailbox mailbox;
    private @Nullable String unavailable;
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
            UidSet present = mailbox.present();
            lacksExpunged = present.size() < mailbox.uids().size();
            return found.and(present);
        });
    }

    /** Ends the command that searched, and tells when expunged messages were left out (RFC 5530 §3). */
    void ok(String tag, String command) {
        client.ok(tag, lacksExpunged ? "[EXPUNGEISSUED] " + command : command);
    }

    private Optional<UidSet> matching(String tag, SearchKey key) {
        if (key.has(SearchKey.ModSeq.class)) {
            client.useCondstore();
        }
        try (Workspace hits = new Workspace(client.transport.roomToKeep(client.account()))) {
            return matching(tag, key, new TextHints(client.services.search(), client.account(), hits));
        }
    }

    private Optional<UidSet> matching(String tag, SearchKey key, TextHints hints) {
        SearchScope scope = new SearchNarrowing(mailbox, hints).of(key, mailbox.uids());
        SearchContext context = new SearchContext(
                mailbox.uids().size(),
                mailbox.uids().last(),
                client.services.sources().clock().instant(),
                mailbox::isRecent,
                mailbox.saved()::contains,
                hints::of);
        SearchMatcher matcher = new SearchMatcher(key, context, client.workspace());
        UidSet.Builder found = new UidSet.Builder();
        mailbox.withContents(scope.open(), message -> {
            if (matches(matcher, message)) {
                found.add(message.row().uid().value());
            }
        });
        if (unavailable != null) {
            client.out.tagged(tag, "NO [UNAVAILABLE] " + unavailable);
        }
        return unavailable == null && !client.connection.isClosing()
                ? Optional.of(found.build().or(scope.sure()))
                : Optional.empty();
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
