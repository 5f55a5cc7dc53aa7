package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.SetEdit;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Patch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads a patch of a message: its keywords and mailboxes change, all else is as it was sent (RFC 8621 §4.6, RFC 8620 §5.3). Confined to its call. */
final class EmailPatch {
    private final ObjectNode patch;
    private final CallContext context;

    EmailPatch(ObjectNode patch, CallContext context) {
        this.patch = patch;
        this.context = context;
    }

    /** The change of a message. @throws MethodError when something else would change, or the patch is malformed */
    EmailChange of(EmailObject email) {
        for (Map.Entry<String, JsonNode> entry : patch.properties()) {
            String name = entry.getKey();
            if (isOf(Placement.KEYWORDS, name) || isOf(Placement.MAILBOXES, name)) {
                continue;
            }
            if (name.contains("/")) {
                throw new MethodError("invalidPatch", "'" + name + "' cannot be set by itself");
            }
            if (!EmailGet.value(name, email, context)
                    .filter(value -> Patch.isSame(value, entry.getValue()))
                    .isPresent()) {
                throw MethodError.invalidProperties("'" + name + "' of a message does not change", name);
            }
        }
        SetEdit<String> keywords = edit(Placement.KEYWORDS, Keywords::flag, set -> List.copyOf(Placement.flags(set)));
        SetEdit<MailboxId> mailboxes = edit(
                Placement.MAILBOXES, id -> Placement.mailbox(id, context), set -> Placement.mailboxes(set, context));
        Placement.requireFewKeywords(keywords.removed().size()); // Every replica sorts them.
        Placement.requireFewKeywords(keywords.of(email.flags()).size());
        int count = mailboxes.of(email.mailboxes()).size();
        if (count > email.mailboxes().size()) {
            Placement.requireFew(count);
        }
        if (count == 0) {
            throw MethodError.invalidProperties(
                    "a message is in at least one mailbox: destroy it", Placement.MAILBOXES);
        }
        return new EmailChange.Update(email.id(), keywords, mailboxes);
    }

    private static boolean isOf(String property, String name) {
        return name.equals(property) || name.startsWith(property + "/");
    }

    private <T> SetEdit<T> edit(String property, Function<String, T> element, Function<JsonNode, List<T>> all) {
        List<T> added = new ArrayList<>();
        List<T> removed = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : patch.properties()) {
            if (!entry.getKey().startsWith(property + "/")) {
                continue;
            }
            if (patch.has(property)) {
                throw new MethodError("invalidPatch", "both '" + property + "' and '" + entry.getKey() + "' are set");
            }
            JsonNode value = entry.getValue();
            String name = entry.getKey().substring(property.length() + 1);
            if (name.contains("/")) {
                throw new MethodError("invalidPatch", "'" + entry.getKey() + "' leads into what is no object");
            }
            if (!value.isNull() && !value.equals(BooleanNode.TRUE)) {
                throw MethodError.invalidProperties("'" + entry.getKey() + "' is true, or null to remove it", property);
            }
            (value.isNull() ? removed : added).add(element.apply(Patch.name(name)));
        }
        return patch.has(property)
                ? SetEdit.replace(all.apply(patch.get(property)))
                : new SetEdit<>(false, added, removed);
    }
}
