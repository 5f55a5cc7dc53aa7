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

    /** What is told of each message, in that order, and what that needs. */
    record Plan(List<FetchItem> items, FetchWriter.Need need) {}

    /** Plans once for all messages. A client that knows MODSEQ gets it with the flags (RFC 7162 §3.2). */
    Plan plan(List<FetchItem> wanted) {
        List<FetchItem> items = new ArrayList<>(wanted);
        if (client.enabled.isCondstore
                && items.contains(FetchItem.Simple.FLAGS)
                && !items.contains(FetchItem.Simple.MODSEQ)) {
            items.add(FetchItem.Simple.MODSEQ);
        }
        // Programs upon Python's imaplib look for UID and flags before the first literal.
        items.sort(Comparator.comparing(FetchWriter::isSection));
        return new Plan(items, FetchWriter.need(items));
    }

    /** Tells of one message. False when its content cannot be had or decoded. */
    boolean tell(LazyMessage message, Plan plan) {
        Optional<MessageContent> content = content(message, plan.need);
        if (content.isEmpty() && plan.need != FetchWriter.Need.ROW) {
            return false;
        }
        if (plan.need == FetchWriter.Need.MESSAGE
                && plan.items.stream()
                        .anyMatch(item -> item instanceof FetchItem.Binary binary
                                && item.setsSeen()
                                && !content.orElseThrow().isDecodable(binary.part()))) {
            isComplete = false;
            return false;
        }
        isComplete &= mailbox.updates().fetch(message.row(), plan.items, content);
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
