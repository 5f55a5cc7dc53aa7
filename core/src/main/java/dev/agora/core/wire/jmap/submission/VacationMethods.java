package dev.agora.core.wire.jmap.submission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.SmallObject;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.submission.Vacation;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Patch;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SmallObjects;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The vacation response, of which each account has one (RFC 8621 §8). */
final class VacationMethods {
    static final Set<String> PROPERTIES =
            Set.of("id", "isEnabled", "fromDate", "toDate", "subject", "textBody", "htmlBody");
    private static final String ID = "singleton";

    private VacationMethods() {}

    static List<ObjectNode> all(AccountView view) {
        return List.of(json(stored(view)));
    }

    private static Vacation stored(AccountView view) {
        return view.object(ObjectKind.VACATION_RESPONSE, ObjectChange.ONLY)
                .map(SmallObject::value)
                .map(Vacation::decode)
                .orElse(Vacation.OFF);
    }

    private static ObjectNode json(Vacation vacation) {
        return Json.object()
                .put("id", ID)
                .put("isEnabled", vacation.isEnabled())
                .put("fromDate", vacation.from().map(Json::date).orElse(null))
                .put("toDate", vacation.to().map(Json::date).orElse(null))
                .put("subject", vacation.subject().orElse(null))
                .put("textBody", vacation.text().orElse(null))
                .put("htmlBody", vacation.html().orElse(null));
    }

    static void set(SetCall call) {
        call.createEach(_ -> {
            throw new MethodError(ID, "each account has one vacation response: update it");
        });
        call.updateEach((id, patch) -> {
            if (!id.equals(ID)) {
                throw new MethodError("notFound", "the id of the vacation response is " + ID);
            }
            SmallObjects.patch(
                    call, ObjectKind.VACATION_RESPONSE, ObjectChange.ONLY, view -> patched(json(stored(view)), patch));
            return Optional.empty();
        });
        call.destroyEach(_ -> {
            throw new MethodError(ID, "the vacation response stays: set isEnabled to false");
        });
    }

    private static byte[] patched(ObjectNode whole, ObjectNode patch) {
        for (Map.Entry<String, JsonNode> property : Patch.changes(whole, patch).properties()) {
            if (!PROPERTIES.contains(property.getKey())) {
                throw MethodError.invalidProperties(
                        "there is no property '" + property.getKey() + "'", property.getKey());
            }
            whole.set(property.getKey(), property.getValue());
        }
        return vacation(whole).encode();
    }

    private static Vacation vacation(ObjectNode json) {
        if (!json.path("id").asText().equals(ID)) {
            throw MethodError.invalidProperties("the id does not change", "id");
        }
        if (!json.path("isEnabled").isBoolean()) {
            throw MethodError.invalidProperties("'isEnabled' must be true or false", "isEnabled");
        }
        return new Vacation(
                json.path("isEnabled").booleanValue(),
                date(json, "fromDate"),
                date(json, "toDate"),
                text(json, "subject"),
                text(json, "textBody"),
                text(json, "htmlBody"));
    }

    private static Optional<Instant> date(ObjectNode json, String property) {
        JsonNode value = json.path(property);
        Optional<Instant> date = Json.date(value);
        if (date.isEmpty() && !value.isNull()) {
            throw MethodError.invalidProperties("'" + property + "' must be a UTCDate or null", property);
        }
        return date;
    }

    private static Optional<String> text(ObjectNode json, String property) {
        JsonNode value = json.path(property);
        if (!value.isTextual() && !value.isNull()) {
            throw MethodError.invalidProperties("'" + property + "' must be a text or null", property);
        }
        return Optional.ofNullable(value.textValue());
    }
}
