package dev.agora.core.wire.jmap.header;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A property that stands for header fields, {@code header:List-Post:asURLs:all} (RFC 8621 §4.1.3).
 *
 * @param property as the client wrote it
 * @param name of the fields
 * @param isAll whether all fields of that name are wanted, not the last one
 */
public record HeaderProperty(String property, String name, HeaderForm form, boolean isAll) {
    private static final String PREFIX = "header:";
    /** The prefix, the name, a form and {@code all}. */
    private static final int MOST_PARTS = 4;

    /** The property of that name; empty when it stands for no header field. @throws MethodError when it is malformed, or the form not for that field */
    public static Optional<HeaderProperty> of(String property) {
        if (!property.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String[] parts = property.split(":", MOST_PARTS + 1);
        boolean isAll = parts.length > 2 && parts[parts.length - 1].equals("all");
        int forms = parts.length - 2 - (isAll ? 1 : 0);
        Optional<HeaderForm> form = forms == 0 ? Optional.of(HeaderForm.RAW) : HeaderForm.of(parts[2]);
        boolean isName = !parts[1].isEmpty() && parts[1].chars().allMatch(letter -> letter > ' ' && letter < 0x7F);
        if (!isName || forms > 1 || form.isEmpty() || !form.get().isFor(parts[1])) {
            throw MethodError.invalid("'" + property + "' is no property of this field");
        }
        return Optional.of(new HeaderProperty(property, parts[1], form.get(), isAll));
    }

    /** The same in an object that a client writes, whose error names the property. */
    public static Optional<HeaderProperty> ofNew(String property) {
        try {
            return of(property);
        } catch (MethodError malformed) {
            throw MethodError.invalidProperties("'" + property + "' is no property of this field", property);
        }
    }

    /** Its value among the fields of a message or part; {@code made} hears of the value of each field before the next one is read. */
    public JsonNode value(List<HeaderField> fields, Consumer<JsonNode> made) {
        List<HeaderField> own = fields.stream()
                .filter(field -> field.name().equalsIgnoreCase(name))
                .toList();
        ArrayNode all = Json.array();
        for (HeaderField field : isAll || own.isEmpty() ? own : List.of(own.getLast())) {
            JsonNode value = form.value(field.raw());
            made.accept(value);
            all.add(value);
        }
        if (isAll) {
            return all;
        }
        return all.isEmpty() ? NullNode.instance : all.get(0);
    }

    /** The fields of a new message that it sets, with their line ends. @throws MethodError when the value is of another form */
    public String lines(JsonNode value) {
        if (value.isNull() || (value.isArray() && value.isEmpty())) {
            return "";
        }
        try {
            if (!isAll) {
                return HeaderText.line(name, form, value);
            }
            if (!value.isArray()) {
                throw MethodError.invalidProperties("a list is expected, not " + value);
            }
            StringBuilder lines = new StringBuilder();
            value.forEach(one -> lines.append(HeaderText.line(name, form, one)));
            return lines.toString();
        } catch (MethodError wrong) {
            throw wrong.about(property);
        }
    }
}
