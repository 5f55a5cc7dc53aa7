package dev.agora.core.mime;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The header fields that mail programs fetch to list a mailbox. A summary stores them, so that a list reads no message. Pure. See ADR 120. */
public final class ListedFields {
    /** Stored summaries rely on these names. To add one, store the fields under a new number of {@code SummaryRecord}. */
    static final Set<String> NAMES = ignoringCase("""
            Date From Sender Reply-To To Cc Bcc Subject Message-ID In-Reply-To References Newsgroups Followup-To Mail-Followup-To Mail-Reply-To
            Content-Type Content-Transfer-Encoding Content-Disposition Content-Description Content-Language MIME-Version Lines
            List-Id List-Post List-Subscribe List-Unsubscribe List-Unsubscribe-Post Precedence Auto-Submitted Disposition-Notification-To
            Priority X-Priority Importance Keywords X-Label X-Original-To X-Spam-Flag X-Spam-Status Return-Path Delivered-To
            Resent-Bcc X-Draft-Info Chat-Version X-K9mail-Identity X-Uniform-Type-Identifier X-Universally-Unique-Identifier
            """);

    private ListedFields() {}

    private static Set<String> ignoringCase(String words) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(List.of(words.strip().split("\\s+")));
        return Collections.unmodifiableSet(names);
    }

    /** Whether each of these names is that of a listed field, in any case. */
    public static boolean include(Collection<String> names) {
        return NAMES.containsAll(names);
    }

    /** The header of a message without its other fields. */
    static Slice of(MessageBytes message) {
        return HeaderBlock.of(message).fields(NAMES::contains);
    }
}
