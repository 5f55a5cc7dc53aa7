package dev.agora.core.mail.query;

/**
 * One rule of order; of equal messages the next rule decides (RFC 8621 §4.4.2).
 *
 * @param flag of the rules that look at one, as IMAP names it; else empty
 */
public record EmailSort(Property property, String flag, boolean isAscending) {
    /** The property to sort by. */
    public enum Property {
        /** When it came in. */
        RECEIVED_AT,
        /** When it was sent; when it came in, if it does not say. */
        SENT_AT,
        /** Octets. */
        SIZE,
        /** Name, or else address, of the first sender. */
        FROM,
        /** The same of the first recipient. */
        TO,
        /** Subject without prefixes such as {@code Re:} (RFC 5256 §2.1). */
        SUBJECT,
        /** Whether it has the flag. */
        HAS_FLAG,
        /** Whether all messages of its thread have it. */
        ALL_IN_THREAD_HAVE_FLAG,
        /** Whether one of them has it. */
        SOME_IN_THREAD_HAVE_FLAG;

        /** Whether a rule with this property names a flag. */
        public boolean isByFlag() {
            return this == HAS_FLAG || this == ALL_IN_THREAD_HAVE_FLAG || this == SOME_IN_THREAD_HAVE_FLAG;
        }
    }

    /** Whether the place of a message can change, once it is there. */
    public boolean isMutable() {
        return !flag.isEmpty();
    }

    /** Whether the place of a message depends on others of its thread. */
    public boolean looksAtThreads() {
        return property == Property.ALL_IN_THREAD_HAVE_FLAG || property == Property.SOME_IN_THREAD_HAVE_FLAG;
    }
}
