package dev.agora.core.mime;

import dev.agora.core.model.LinearText;
import java.util.Set;

/** The header fields that mail programs fetch to list a mailbox. A summary stores them, so that a list reads no message. Pure. See ADR 120. */
public final class ListedFields {
    /** Stored summaries rely on these names. To add one, store the fields under a new number of {@code SummaryRecord}. */
    static final Set<String> NAMES = Set.of(LinearText.lower("""
            Date From Sender Reply-To To Cc Bcc Subject Message-ID In-Reply-To References Newsgroups Followup-To Mail-Followup-To Mail-Reply-To
            Content-Type Content-Transfer-Encoding Content-Disposition Content-Description Content-Language MIME-Version Lines
            List-Id List-Post List-Subscribe List-Unsubscribe List-Unsubscribe-Post Precedence Auto-Submitted Disposition-Notification-To
            Priority X-Priority Importance Keywords X-Label X-Original-To X-Spam-Flag X-Spam-Status Return-Path Delivered-To
            Resent-Bcc X-Draft-Info Chat-Version X-K9mail-Identity X-Uniform-Type-Identifier X-Universally-Unique-Identifier
            """).split("\\s+"));

    private ListedFields() {}

    /** Whether a name is that of a listed field, in any case. */
    public static boolean include(String name) {
        return NAMES.contains(LinearText.lower(name));
    }

    /** The header of a message without its other fields. */
    static Slice of(MessageBytes message) {
        return HeaderBlock.of(message).fields(ListedFields::include);
    }
}
