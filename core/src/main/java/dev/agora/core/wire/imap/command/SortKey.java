package dev.agora.core.wire.imap.command;

/** One thing that SORT orders by (RFC 5256 §3). */
public record SortKey(Field field, boolean reverse) {
    /** The field to sort by. */
    public enum Field {
        /** Internal date and time. */
        ARRIVAL,
        /** Local part of the first Cc address. */
        CC,
        /** Sent date and time. */
        DATE,
        /** Local part of the first From address. */
        FROM,
        /** Octets. */
        SIZE,
        /** Base subject. */
        SUBJECT,
        /** Local part of the first To address. */
        TO
    }
}
