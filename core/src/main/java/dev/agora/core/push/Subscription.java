package dev.agora.core.push;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.ChangeType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A push subscription: the URL to which a client wants changes posted (RFC 8620 §7.2).
 *
 * @param device the client's name for itself
 * @param url HTTPS address that takes the posts
 * @param keys for which they are encrypted; empty for clear text
 * @param code that shows that the client reads them, once it tells it
 * @param isVerified whether it did
 * @param expires moment from which nothing is posted
 * @param types of which the client wants to hear
 * @param credential by which it subscribed; the subscription ends with it
 */
public record Subscription(
        String device,
        String url,
        Optional<Keys> keys,
        String code,
        boolean isVerified,
        Instant expires,
        Set<ChangeType> types,
        String credential) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A client's key and secret in URL-safe Base64 (RFC 8291). */
    public record Keys(String p256dh, String auth) {}

    /** Copies the set. */
    public Subscription {
        types = Set.copyOf(types);
    }

    /** The same subscription, verified or with another end and other types. */
    public Subscription with(boolean isVerifiedNow, Instant end, Set<ChangeType> wanted) {
        return new Subscription(device, url, keys, code, isVerifiedNow, end, wanted, credential);
    }

    /** Its bytes in the store. */
    public byte[] encode() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("device", device)
                .put("url", url)
                .put("code", code)
                .put("isVerified", isVerified)
                .put("expires", expires.toString())
                .put("credential", credential)
                .put("all", types.size() == ChangeType.values().length);
        keys.ifPresent(given -> json.put("p256dh", given.p256dh).put("auth", given.auth));
        types.stream().sorted().forEach(type -> json.withArray("types").add(type.name()));
        try {
            return JSON.writeValueAsBytes(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException("a tree can be written", impossible);
        }
    }

    /** Reads what {@link #encode} wrote. */
    public static Subscription decode(byte[] bytes) {
        try {
            JsonNode json = JSON.readTree(bytes);
            return new Subscription(
                    json.path("device").asText(),
                    json.path("url").asText(),
                    json.has("auth")
                            ? Optional.of(new Keys(
                                    json.path("p256dh").asText(),
                                    json.path("auth").asText()))
                            : Optional.empty(),
                    json.path("code").asText(),
                    json.path("isVerified").asBoolean(),
                    Instant.parse(json.path("expires").asText()),
                    types(json),
                    json.path("credential").asText());
        } catch (IOException damaged) {
            throw new UncheckedIOException("a stored push subscription is damaged", damaged);
        }
    }

    /** The version that wrote them may know more types than this one, or fewer. */
    private static Set<ChangeType> types(JsonNode json) {
        List<String> named =
                json.path("types").valueStream().map(JsonNode::asText).toList();
        Set<ChangeType> types = EnumSet.allOf(ChangeType.class);
        types.removeIf(type -> !json.path("all").asBoolean() && !named.contains(type.name()));
        return types;
    }
}
