package dev.agora.core.wire.jmap.submission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.model.Ids;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Patch;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SmallObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The identities that a user may send mail as (RFC 8621 §6). The identity of the account's own address is always there;
 * users make others for their aliases and sub-addresses.
 */
final class Identities {
    static final Set<String> PROPERTIES =
            Set.of("id", "name", "email", "replyTo", "bcc", "textSignature", "htmlSignature", "mayDelete");
    private static final String EMAIL = "email";
    private static final String MAY_DELETE = "mayDelete";

    private Identities() {}

    private static String id(ObjectNode identity) {
        return identity.path("id").asText();
    }

    /** All identities, that of the account's own address first. */
    static List<ObjectNode> all(AccountView view) {
        ObjectNode first = defaults(ObjectChange.ONLY, view.address());
        List<ObjectNode> stored = view.objects(ObjectKind.IDENTITY).stream()
                .map(object -> defaults(object.id(), view.address()).<ObjectNode>setAll(SmallObjects.json(object)))
                .toList();
        boolean isFirstStored =
                stored.stream().anyMatch(identity -> id(identity).equals(id(first)));
        return isFirstStored
                ? stored
                : Stream.concat(Stream.of(first), stored.stream()).toList();
    }

    private static ObjectNode defaults(long id, String email) {
        return Json.object()
                .put("id", Ids.IDENTITY.of(id))
                .put("name", "")
                .put(EMAIL, email)
                .putNull("replyTo")
                .putNull("bcc")
                .put("textSignature", "")
                .put("htmlSignature", "")
                .put(MAY_DELETE, id != ObjectChange.ONLY);
    }

    static void set(SetCall call) {
        call.createEach(object -> {
            object.properties().forEach(property -> require(property.getKey(), property.getValue()));
            String email = object.path(EMAIL).asText();
            if (email.isEmpty()) {
                throw MethodError.invalidProperties("an identity needs an address", EMAIL);
            }
            if (!call.context().read(call.account(), view -> view.owns(email))) {
                throw new MethodError("forbiddenFrom", "'" + email + "' is no address of yours");
            }
            long id = SmallObjects.put(call, ObjectKind.IDENTITY, 0, Optional.of(Json.write(object)));
            ObjectNode made = defaults(id, email); // Not read back: this replica may show it only later.
            object.fieldNames().forEachRemaining(made::remove);
            return made;
        });
        call.updateEach((id, patch) -> {
            SmallObjects.patch(call, ObjectKind.IDENTITY, number(id), view -> patched(find(view, id), patch));
            return Optional.empty();
        });
        call.destroyEach(id -> {
            if (number(id) == ObjectChange.ONLY) {
                throw new MethodError("forbidden", "the identity of the account's own address stays");
            }
            SmallObjects.put(call, ObjectKind.IDENTITY, number(id), Optional.empty());
        });
    }

    private static byte[] patched(ObjectNode identity, ObjectNode patch) {
        boolean isFirst = number(id(identity)) == ObjectChange.ONLY;
        for (Map.Entry<String, JsonNode> property :
                Patch.changes(identity, patch).properties()) {
            if (property.getKey().equals(EMAIL)) {
                throw MethodError.invalidProperties("the address of an identity does not change", EMAIL);
            }
            boolean isText = identity.path(property.getKey()).isTextual();
            JsonNode value = isText && property.getValue().isNull() ? new TextNode("") : property.getValue();
            require(property.getKey(), value);
            identity.set(property.getKey(), value);
        }
        identity.remove(List.of("id", MAY_DELETE));
        if (isFirst) {
            identity.remove(EMAIL); // It is the account's, whatever that becomes.
        }
        return Json.write(identity);
    }

    private static ObjectNode find(AccountView view, String id) {
        return all(view).stream()
                .filter(identity -> id(identity).equals(id))
                .findFirst()
                .orElseThrow(() -> missing(id));
    }

    private static long number(String id) {
        return Ids.IDENTITY.number(id).orElseThrow(() -> missing(id));
    }

    private static MethodError missing(String id) {
        return new MethodError("notFound", "there is no identity " + id);
    }

    private static void require(String property, JsonNode value) {
        boolean isRight = switch (property) {
            case "name", EMAIL, "textSignature", "htmlSignature" -> value.isTextual();
            case "replyTo", "bcc" ->
                value.isNull() || (value.isArray() && value.valueStream().allMatch(Identities::isAddress));
            default -> false;
        };
        if (!isRight) {
            throw MethodError.invalidProperties(
                    "'" + property + "' of an identity is not set by clients, or not to " + value, property);
        }
    }

    /** Nested members would take fifty times their octets in memory, each time that identities are read. */
    private static boolean isAddress(JsonNode address) {
        return address.path(EMAIL).isTextual() && address.valueStream().noneMatch(JsonNode::isContainerNode);
    }
}
