package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.model.Ids;
import dev.agora.core.model.MailboxId;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.SetCall;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the mailboxes, keywords and date of receipt that a client sets for a message. */
final class Placement {
    static final String MAILBOXES = "mailboxIds";
    static final String KEYWORDS = "keywords";
    static final String RECEIVED = "receivedAt";

    private Placement() {}

    /** Where a new message goes; its date is {@code otherwise} unless the client gives one. @throws MethodError when a property is wrong */
    static MailObjects.Placing of(ObjectNode email, SetCall call, Instant otherwise) {
        List<MailboxId> mailboxes = mailboxes(email.path(MAILBOXES), call.context());
        requireFew(mailboxes.size());
        boolean exist = call.context()
                .read(
                        call.account(),
                        view -> mailboxes.stream()
                                .allMatch(mailbox -> view.mailbox(mailbox).isPresent()));
        if (mailboxes.isEmpty() || !exist) {
            throw MethodError.invalidProperties(
                    "a message is in at least one mailbox, and all of them exist", MAILBOXES);
        }
        JsonNode received = email.path(RECEIVED);
        Instant date = received.isMissingNode() || received.isNull()
                ? otherwise
                : Json.date(received)
                        .orElseThrow(() -> MethodError.invalidProperties(received + " is no date", RECEIVED));
        return new MailObjects.Placing(mailboxes, flags(email.path(KEYWORDS)), date, call.condition());
    }

    /** Refuses to put a message into so many mailboxes, if they are too many (RFC 8621 §4.6). */
    static void requireFew(int mailboxes) {
        if (mailboxes > EmailObject.MOST_MAILBOXES) {
            throw new MethodError(
                    "tooManyMailboxes", "a message is in at most " + EmailObject.MOST_MAILBOXES + " mailboxes");
        }
    }

    /** Refuses all properties but these and those {@code others}. */
    static void requireOnly(ObjectNode email, Set<String> others) {
        for (String name : email.propertyStream().map(Map.Entry::getKey).toList()) {
            if (!others.contains(name)
                    && !List.of(MAILBOXES, KEYWORDS, RECEIVED).contains(name)) {
                throw MethodError.invalidProperties("'" + name + "' is not set here", name);
            }
        }
    }

    /** The mailboxes of a set of ids, {@code {"m1": true}}. */
    static List<MailboxId> mailboxes(JsonNode ids, CallContext context) {
        return names(ids, MAILBOXES).stream().map(id -> mailbox(id, context)).toList();
    }

    /** The mailbox of an id. */
    static MailboxId mailbox(String id, CallContext context) {
        return new MailboxId(Ids.MAILBOX
                .number(context.id(id))
                .orElseThrow(() -> MethodError.invalidProperties("there is no mailbox " + id, MAILBOXES)));
    }

    /** The flags of a set of keywords. */
    static Set<String> flags(JsonNode keywords) {
        Set<String> flags = new HashSet<>();
        names(keywords, KEYWORDS).forEach(keyword -> flags.add(Keywords.flag(keyword)));
        requireFewKeywords(flags.size());
        return flags;
    }

    /** Refuses so many keywords on one message, if they are too many (RFC 8621 §4.6). */
    static void requireFewKeywords(int keywords) {
        if (keywords > EmailObject.MOST_KEYWORDS) {
            throw new MethodError(
                    "tooManyKeywords", "a message has at most " + EmailObject.MOST_KEYWORDS + " keywords");
        }
    }

    private static List<String> names(JsonNode set, String property) {
        boolean isSet = set.isMissingNode()
                || set.isNull()
                || (set.isObject() && set.valueStream().allMatch(BooleanNode.TRUE::equals));
        if (!isSet) {
            throw MethodError.invalidProperties("'" + property + "' is an object whose values are true", property);
        }
        return set.propertyStream().map(Map.Entry::getKey).toList();
    }
}
