package dev.agora.core.wire.imap.command;

/** The return options of an extended SEARCH (RFC 9051 §6.4.4.1). */
public enum SearchReturn {
    /** Lowest number. */
    MIN,
    /** Highest number. */
    MAX,
    /** All numbers as a set. */
    ALL,
    /** How many. */
    COUNT,
    /** Some of them, by their order (RFC 9394). */
    PARTIAL,
    /** Keep the result for {@code $} (SEARCHRES). */
    SAVE
}
