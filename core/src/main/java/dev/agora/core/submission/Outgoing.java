package dev.agora.core.submission;

import dev.agora.core.mime.Slice;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends users' outgoing mail. Safe for all threads; may block for a minute. */
public interface Outgoing {
    /** Sends a message to all its recipients, or to none of them. */
    Sent send(Letter letter);

    /** Why no mail can be sent at all, with the remedy; empty while nothing is known against it. Does not block. */
    default Optional<String> trouble() {
        return Optional.empty();
    }

    /**
     * A message on its way out.
     *
     * @param sender address for reports of failure; empty for none
     * @param recipients addresses without angle brackets, at least one
     * @param message its octets, in parts that follow each other
     */
    record Letter(String sender, List<String> recipients, List<Slice> message) {
        /** Copies the lists. */
        public Letter {
            recipients = List.copyOf(recipients);
            message = List.copyOf(message);
        }
    }

    /** The outcome of sending a message. */
    sealed interface Sent {
        /**
         * The message was accepted.
         *
         * @param replies to each recipient, as SMTP writes them
         * @param isDelivered whether recipients have it already; else it is on its way
         */
        record Accepted(Map<String, String> replies, boolean isDelivered) implements Sent {
            /** Copies the map. */
            public Accepted {
                replies = Map.copyOf(replies);
            }
        }

        /**
         * The message was refused for good. Lists the refused recipients, each with its reply. None when it is not for
         * them.
         */
        record Refused(Map<String, String> recipients, String text) implements Sent {
            /** Copies the map. */
            public Refused {
                recipients = Map.copyOf(recipients);
            }
        }

        /** The message is larger than the {@code mostOctets} that the next server takes (RFC 1870). */
        record TooLarge(long mostOctets) implements Sent {}

        /** The next server takes only the first {@code most} recipients (RFC 5321 §4.5.3.1.10). */
        record TooManyRecipients(int most) implements Sent {}

        /** The message was not accepted; a later try may succeed. */
        record Unavailable(String text) implements Sent {}

        /** The message may have been accepted. */
        record Unknown(String text) implements Sent {}
    }
}
