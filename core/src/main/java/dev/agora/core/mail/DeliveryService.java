package dev.agora.core.mail;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import java.util.List;
import java.util.Optional;

/** Takes mail from an MTA. May block: call it on a virtual thread. Safe for all threads. */
public interface DeliveryService {
    /**
     * Who an address belongs to: {@code user@domain}, {@code user+folder@domain}, without regard to case.
     *
     * @param address the path of RCPT TO as given, without angle brackets
     */
    Resolution resolve(String address);

    /** Why there is no space for new mail, as a sentence for the MTA; empty when there is. Never blocks. */
    default Optional<String> noSpace() {
        return Optional.empty();
    }

    /** Says that a sender or recipient was put off for lack of memory, so that it can be counted. */
    default void putOff() {}

    /** Whether so many octets more would exceed a recipient's quota; false when the cluster cannot confirm that. */
    default boolean isFull(Recipient recipient, long octets) {
        return false;
    }

    /** An empty spool, to be filled with a message for {@link #deliver} and closed afterwards in any case. */
    Spool spool();

    /**
     * Delivers one message to its recipients; returns one result for each, in their order. A retry of the same message, sender and
     * recipient is answered like the first and stored once (delivery fingerprint).
     *
     * @param sender the path of MAIL FROM as given, empty for the null sender
     * @param message the message after dot-unstuffing, as the MTA sent it
     */
    List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message);

    /** The result of looking up a recipient's address. */
    sealed interface Resolution {
        /** The address belongs to an account. */
        record Found(Recipient recipient) implements Resolution {}

        /** The cluster's newest state has no such address, so an MTA may bounce the mail. */
        record NoSuchUser() implements Resolution {}

        /** Not known now, or mail cannot be taken now: the MTA must try again. */
        record Unavailable(String reason) implements Resolution {}
    }

    /**
     * A resolved recipient.
     *
     * @param address as given
     * @param ownAddress the account's own address, if the mail is for that; else empty. A replica that lags may not know that the account has given it up
     * @param mailbox the one that the sub-address names, if there is one
     */
    record Recipient(String address, AccountId account, String ownAddress, Optional<MailboxId> mailbox) {}

    /** A delivery: whether this was a repeat of one made before. */
    record Delivered(boolean isRepeat) {}
}
