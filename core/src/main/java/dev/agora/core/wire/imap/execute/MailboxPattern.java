package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailService;

/** A pattern of LIST: {@code *} stands for anything, {@code %} for anything within a level (RFC 9051 §6.3.9). Linear in time and space. */
record MailboxPattern(String pattern) {
    private static final String INBOX = "INBOX";

    /** Whether it ends with a wildcard that stays within one level. */
    boolean endsInLevel() {
        return pattern.endsWith("%");
    }

    /** Whether it matches a name. A pattern may begin with INBOX in any case, but other names that begin so have their own case. */
    boolean matches(String name) {
        boolean isOfInbox = (name + MailService.SEPARATOR).startsWith(INBOX + MailService.SEPARATOR)
                && pattern.regionMatches(true, 0, INBOX, 0, INBOX.length());
        return matches(isOfInbox ? INBOX + pattern.substring(INBOX.length()) : pattern, name);
    }

    private static boolean matches(String pattern, String name) {
        boolean[] reached = new boolean[name.length() + 1];
        reached[0] = true;
        for (int at = 0; at < pattern.length(); at++) {
            char token = pattern.charAt(at);
            boolean[] next = new boolean[reached.length];
            for (int end = 0; end < next.length; end++) {
                if (token == '*' || token == '%') {
                    boolean extended =
                            end > 0 && next[end - 1] && (token == '*' || name.charAt(end - 1) != MailService.SEPARATOR);
                    next[end] = reached[end] || extended;
                } else {
                    next[end] = end > 0 && reached[end - 1] && name.charAt(end - 1) == token;
                }
            }
            reached = next;
        }
        return reached[name.length()];
    }
}
