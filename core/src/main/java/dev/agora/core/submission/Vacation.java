package dev.agora.core.submission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * A user's vacation response (RFC 8621 §8).
 *
 * @param from moment from which it is answered; empty for always
 * @param to moment from which it is no longer answered; empty for never
 * @param subject of the answer; empty for one made of the message's
 * @param text of the answer
 * @param html the same in HTML
 */
public record Vacation(
        boolean isEnabled,
        Optional<Instant> from,
        Optional<Instant> to,
        Optional<String> subject,
        Optional<String> text,
        Optional<String> html) {
    /** Nothing is answered. */
    public static final Vacation OFF = new Vacation(
            false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Reads what {@link #encode} wrote. */
    public static Vacation decode(byte[] bytes) {
        try {
            JsonNode json = JSON.readTree(bytes);
            return new Vacation(
                    json.path("isEnabled").asBoolean(),
                    text(json, "fromDate").map(Instant::parse),
                    text(json, "toDate").map(Instant::parse),
                    text(json, "subject"),
                    text(json, "textBody"),
                    text(json, "htmlBody"));
        } catch (IOException damaged) {
            throw new UncheckedIOException("a stored vacation response is damaged", damaged);
        }
    }

    private static Optional<String> text(JsonNode json, String name) {
        return Optional.ofNullable(json.path(name).textValue());
    }

    /** Its bytes. */
    public byte[] encode() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("isEnabled", isEnabled);
        from.ifPresent(date -> json.put("fromDate", date.toString()));
        to.ifPresent(date -> json.put("toDate", date.toString()));
        subject.ifPresent(value -> json.put("subject", value));
        text.ifPresent(value -> json.put("textBody", value));
        html.ifPresent(value -> json.put("htmlBody", value));
        try {
            return JSON.writeValueAsBytes(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException("a tree can be written", impossible);
        }
    }

    /** Whether messages that come in at {@code now} are answered. */
    boolean isOn(Instant now) {
        return isEnabled
                && from.filter(now::isBefore).isEmpty()
                && to.filter(end -> !now.isBefore(end)).isEmpty();
    }

    /** Differs when the words differ, so that a new response also reaches those who got the last one (RFC 5230 §4.2). */
    String handle() {
        return Integer.toHexString(Objects.hash(subject, text, html));
    }
}
