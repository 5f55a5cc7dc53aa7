package dev.agora.core.store.row;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Rules for mailbox names: levels parted by a slash, INBOX without regard to case. */
public final class MailboxName {
    /** The inbox. */
    public static final String INBOX = "INBOX";

    /** Separates levels. */
    public static final char SEPARATOR = '/';

    /** Bytes a name may have in UTF-8. */
    public static final int MAX_BYTES = 1024;

    /** Levels a name may have. */
    public static final int MAX_LEVELS = 32;

    private MailboxName() {}

    /** The levels of a full name, the highest first. */
    public static String[] levels(String name) {
        return name.split("/", -1);
    }

    /** The name with a first level of INBOX in capitals. */
    public static String canonical(String name) {
        if (!name.regionMatches(true, 0, INBOX, 0, INBOX.length())) {
            return name;
        }
        boolean isWholeLevel = name.length() == INBOX.length() || name.charAt(INBOX.length()) == SEPARATOR;
        return isWholeLevel ? INBOX + name.substring(INBOX.length()) : name;
    }

    /** Why a canonical name is not allowed; empty when it is. */
    public static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("a mailbox name must not be empty");
        }
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            return Optional.of("a mailbox name has at most " + MAX_BYTES + " bytes");
        }
        String[] levels = levels(name);
        if (levels.length > MAX_LEVELS) {
            return Optional.of("a mailbox name has at most " + MAX_LEVELS + " levels");
        }
        for (String level : levels) {
            if (level.isEmpty()) {
                return Optional.of("a mailbox name must not have an empty level: '" + name + "'");
            }
        }
        boolean hasBad = name.chars()
                .anyMatch(character -> character < ' '
                        || character == '*'
                        || character == '%'
                        || (character >= 0x7F && character < 0xA0)
                        || character == 0xFFFD
                        || (character >= 0x2028 && character <= 0x2029));
        return hasBad ? Optional.of("a mailbox name must not have control characters, '*' or '%'") : Optional.empty();
    }

    /** Whether {@code name} lies below {@code above}. */
    public static boolean isBelow(String name, String above) {
        return name.length() > above.length() && name.startsWith(above) && name.charAt(above.length()) == SEPARATOR;
    }

    /** The name that a mailbox gets when {@code top} takes the place of the inbox and all others go below it; the same name when {@code top} is empty. */
    public static String below(String top, String name) {
        if (top.isEmpty()) {
            return name;
        }
        return name.equals(INBOX) ? top : top + SEPARATOR + name;
    }
}
