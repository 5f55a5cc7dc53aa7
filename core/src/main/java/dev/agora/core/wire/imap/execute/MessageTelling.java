package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.content.MessageContent;
import dev.agora.core.wire.imap.encode.FetchWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Writes FETCH responses for messages of the selected mailbox, and remembers failures for the tagged reply. Confined to
 * one command.
 */
final class MessageTelling {
    private final Client client;
    private final SelectedMailbox mailbox;
    private boolean isComplete = true;
    private boolean allThere = true;
    private Optional<String> unavailable = Optional.empty();

    MessageTelling(Client client, SelectedMailbox mailbox) {
        this.client = client;
        this.mailbox = mailbox;
    }

    /** Tells items of one message; to a client that knows MODSEQ flags with theirs (RFC 7162 §3.2). False when its content cannot be had or decoded. */
    boolean tell(LazyMessage message, List<FetchItem> wanted) {
        List<FetchItem> items = new ArrayList<>(wanted);
        if (client.enabled.isCondstore
                && items.contains(FetchItem.Simple.FLAGS)
                && !items.contains(FetchItem.Simple.MODSEQ)) {
            items.add(FetchItem.Simple.MODSEQ);
        }
        // Programs upon Python's imaplib look for UID and flags before the first literal.
        items.sort(Comparator.comparing(FetchWriter::isSection));
        FetchWriter.Need need = FetchWriter.need(items);
        Optional<MessageContent> content = content(message, need);
        if (content.isEmpty() && need != FetchWriter.Need.ROW) {
            return false;
        }
        if (items.stream()
                .anyMatch(item -> item instanceof FetchItem.Binary binary
                        && item.setsSeen()
                        && !content.orElseThrow().isDecodable(binary.part()))) {
            isComplete = false;
            return false;
        }
        isComplete &= mailbox.updates().fetch(message.row(), items, content);
        return true;
    }

    /** How a command that told them ends. */
    String reply() {
        if (unavailable.isPresent()) {
            return "NO [UNAVAILABLE] " + unavailable.get();
        }
        if (!isComplete) {
            return "NO [UNKNOWN-CTE] The encoding of a part is unknown";
        }
        return allThere ? "OK FETCH completed" : "NO [EXPUNGEISSUED] Some of the messages are gone";
    }

    private Optional<MessageContent> content(LazyMessage message, FetchWriter.Need need) {
        Optional<MessageContent> before = need == FetchWriter.Need.ROW
                ? Optional.empty()
                : mailbox.readBefore(message.row().uid());
        if (before.isPresent() || need == FetchWriter.Need.ROW) {
            return before;
        }
        Optional<EncodedSummary> summary = message.summary().get();
        if (summary.filter(need::isMetBy).isPresent()) {
            return summary.map(whole -> MessageContent.of(whole, () -> {
                throw new IllegalStateException("the summary of a message should have been enough");
            }));
        }
        return load(message, summary);
    }

    private Optional<MessageContent> load(LazyMessage message, Optional<EncodedSummary> summary) {
        return switch (message.bytes().get()) {
            case MessageRead.Found(MessageBytes bytes, var _) ->
                Optional.of(mailbox.read(
                        message.row().uid(),
                        summary.map(known -> MessageContent.of(known, () -> bytes))
                                .orElseGet(() -> MessageContent.of(bytes))));
            case MessageRead.Gone _ -> {
                allThere = false;
                yield Optional.empty();
            }
            case MessageRead.Unavailable(String text) -> {
                unavailable = Optional.of(text);
                yield Optional.empty();
            }
        };
    }
}
