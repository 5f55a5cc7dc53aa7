package dev.agora.core.wire.imap.command;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The events that a client may ask for with NOTIFY (RFC 5465 §5). */
public enum MailEvent {
    /** Messages came. */
    MESSAGE_NEW("MessageNew"),
    /** Messages left. */
    MESSAGE_EXPUNGE("MessageExpunge"),
    /** Flags changed. */
    FLAG_CHANGE("FlagChange"),
    /** A mailbox was created, deleted or renamed. */
    MAILBOX_NAME("MailboxName"),
    /** One was subscribed, or no longer. */
    SUBSCRIPTION_CHANGE("SubscriptionChange"),
    /** Metadata of a mailbox changed. */
    MAILBOX_METADATA_CHANGE("MailboxMetadataChange"),
    /** Metadata of the account changed. */
    SERVER_METADATA_CHANGE("ServerMetadataChange");

    private final String word;

    MailEvent(String word) {
        this.word = word;
    }

    /** The word of the protocol. */
    public String word() {
        return word;
    }

    /** Whether it is about messages: only such may be asked for of the selected mailbox. */
    public boolean isOfMessages() {
        return compareTo(FLAG_CHANGE) <= 0;
    }

    /** All words, parted by spaces. */
    public static String words() {
        return Arrays.stream(values()).map(MailEvent::word).collect(Collectors.joining(" "));
    }
}
