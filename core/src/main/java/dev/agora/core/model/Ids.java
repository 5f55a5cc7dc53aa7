package dev.agora.core.model;

import java.util.OptionalLong;

/** Ids as clients know them, the same by JMAP and IMAP: a letter for the kind of object, and its number (RFC 8620 §1.2, RFC 8474 §4). Pure. */
public enum Ids {
    /** Accounts. */
    ACCOUNT('a'),
    /** Mailboxes. */
    MAILBOX('m'),
    /** Messages. */
    EMAIL('e'),
    /** Threads. */
    THREAD('t'),
    /** Addresses that users send from. */
    IDENTITY('i'),
    /** Messages that were sent. */
    SUBMISSION('s'),
    /** Where changes are posted to. */
    PUSH('p');

    private static final int MOST_DIGITS = 18;

    private final char letter;

    Ids(char letter) {
        this.letter = letter;
    }

    /** The id of a number. */
    public String of(long number) {
        return letter + Long.toString(number);
    }

    /** The number of an id; empty for what is no id of this kind, so that each object has one id. */
    public OptionalLong number(String id) {
        boolean isId = id.length() > 1
                && id.length() <= MOST_DIGITS + 1
                && id.charAt(0) == letter
                && id.charAt(1) != '0'
                && id.chars().skip(1).allMatch(digit -> digit >= '0' && digit <= '9');
        return isId ? OptionalLong.of(Long.parseLong(id.substring(1))) : OptionalLong.empty();
    }

    /** An account's id. */
    public static String of(AccountId id) {
        return ACCOUNT.of(id.value());
    }

    /** A mailbox's id. */
    public static String of(MailboxId id) {
        return MAILBOX.of(id.value());
    }

    /** A message's id. */
    public static String of(EmailId id) {
        return EMAIL.of(id.value());
    }

    /** A thread's id. */
    public static String of(ThreadId id) {
        return THREAD.of(id.value());
    }
}
