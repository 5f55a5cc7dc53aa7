package dev.agora.core.wire.jmap.mailbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.model.Ids;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.SetCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the properties that a client sets on a mailbox and checks them against the other mailboxes, so that errors name
 * the property (RFC 8621 §2). Confined to its call.
 */
final class MailboxDraft {
    /** IANA's names of roles that a mailbox may have here. */
    private static final Set<String> ROLES =
            Set.of("all", "archive", "drafts", "flagged", "important", "inbox", "junk", "sent", "trash");

    private static final String PARENT = "parentId";
    private static final String NAME = "name";

    private static final List<String> SETTABLE = List.of(NAME, PARENT, "role", "sortOrder", "isSubscribed");
    private static final int MOST_NAMED = 32;

    private final SetCall call;

    private final Optional<MailboxObject> present;

    /** @param present the mailbox that changes; empty for a new one */
    MailboxDraft(SetCall call, Optional<MailboxObject> present) {
        this.call = call;

        this.present = present;
    }

    /** The properties that an object sets. @throws MethodError when one is wrong */
    MailboxFields read(ObjectNode object) {
        Optional<Long> parent = Optional.empty();
        Optional<String> name = Optional.empty();
        Optional<String> role = Optional.empty();
        Optional<Integer> sortOrder = Optional.empty();
        Optional<Boolean> isSubscribed = Optional.empty();
        for (Map.Entry<String, JsonNode> property : object.properties()) {
            JsonNode value = property.getValue();
            switch (property.getKey()) {
                case PARENT -> parent = Optional.of(parent(value));
                case NAME -> name = Optional.of(name(value));
                case "role" -> role = Optional.of(role(value));
                case "sortOrder" -> sortOrder = Optional.of(value.isNull() ? 0 : order(value));
                case "isSubscribed" -> isSubscribed = Optional.of(flag(value));
                default -> throw notSettable(object);
            }
        }
        if (name.isEmpty() && present.isEmpty()) {
            throw MethodError.invalidProperties("a mailbox needs a name", NAME);
        }
        requireFree(parent, name);
        return new MailboxFields(parent, name, role, sortOrder, isSubscribed);
    }

    /** Names all such properties of the object, and each of its rights (RFC 8620 §5.3). */
    private static MethodError notSettable(ObjectNode object) {
        String[] paths = object.propertyStream()
                .filter(property -> !SETTABLE.contains(property.getKey()))
                .flatMap(property -> property.getKey().equals("myRights")
                                && property.getValue().isObject()
                                && !property.getValue().isEmpty()
                        ? property.getValue().propertyStream().map(right -> "myRights/" + right.getKey())
                        : Stream.of(property.getKey()))
                .limit(MOST_NAMED)
                .toArray(String[]::new);
        return MethodError.invalidProperties("a client sets only " + String.join(", ", SETTABLE), paths);
    }

    private void requireFree(Optional<Long> parent, Optional<String> name) {
        Optional<MailboxId> above = parent.map(
                        id -> id == 0 ? Optional.<MailboxId>empty() : Optional.of(new MailboxId(id)))
                .orElseGet(() -> present.flatMap(MailboxObject::parent));
        String level = name.or(() -> present.map(MailboxObject::name)).orElse("");
        view(view -> view.child(above, level))
                .filter(other -> !isPresent(other))
                .ifPresent(other -> {
                    throw new MethodError("alreadyExists", "there is a mailbox '" + level + "' at that place already")
                            .with("existingId", new TextNode(Ids.of(other)));
                });
    }

    private boolean isPresent(MailboxId other) {
        return present.filter(own -> own.id().equals(other)).isPresent();
    }

    private long parent(JsonNode value) {
        if (value.isNull()) {
            return 0;
        }
        List<MailboxId> path = Ids.MAILBOX.number(call.context().id(value.asText())).stream()
                .mapToObj(MailboxId::new)
                .findFirst()
                .map(id -> view(view -> view.path(id)))
                .orElse(List.of());
        if (path.isEmpty()) {
            throw MethodError.invalidProperties("there is no mailbox " + value, PARENT);
        }
        if (path.stream().anyMatch(this::isPresent)) {
            throw MethodError.invalidProperties("a mailbox cannot move below itself", PARENT);
        }
        return path.getFirst().value();
    }

    private <T> T view(Function<AccountView, T> read) {
        return call.context().read(call.account(), read);
    }

    private static String name(JsonNode value) {
        Optional<String> problem = value.isTextual()
                ? MailboxObject.problem(value.textValue())
                : Optional.of("the name of a mailbox is a text");
        if (problem.isPresent()) {
            throw MethodError.invalidProperties(problem.get(), NAME);
        }
        return LinearText.composed(value.textValue());
    }

    private String role(JsonNode value) {
        String role = value.isNull() ? "" : LinearText.lower(value.asText());
        if (!role.isEmpty() && !ROLES.contains(role)) {
            throw MethodError.invalidProperties("there is no role " + value, "role");
        }
        if (!role.isEmpty()
                && view(AccountView::mailboxes).stream()
                        .anyMatch(other -> other.role().equals(role) && !isPresent(other.id()))) {
            throw MethodError.invalidProperties("another mailbox has the role " + role, "role");
        }
        return role;
    }

    private static int order(JsonNode value) {
        if (!value.isIntegralNumber() || !value.canConvertToInt() || value.intValue() < 0) {
            throw MethodError.invalidProperties("'sortOrder' must be a whole number from 0 to 2^31 - 1", "sortOrder");
        }
        return value.intValue();
    }

    private static boolean flag(JsonNode value) {
        if (!value.isBoolean()) {
            throw MethodError.invalidProperties("'isSubscribed' must be true or false", "isSubscribed");
        }
        return value.booleanValue();
    }
}
