package dev.agora.core.model;

import java.util.Optional;

/** Id of a mailbox, unique in its account; the upper 16 bits name the shard. */
public record MailboxId(long value) implements Comparable<MailboxId> {
    /** Checks the range. */
    public MailboxId {
        if (value < 1) {
            throw new IllegalArgumentException("MailboxId must be at least 1, was " + value);
        }
    }

    /** Reads a stored number in which 0 stands for no mailbox. */
    public static Optional<MailboxId> ofStored(long number) {
        return number == 0 ? Optional.empty() : Optional.of(new MailboxId(number));
    }

    @Override
    public int compareTo(MailboxId other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
