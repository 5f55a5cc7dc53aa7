package dev.agora.core.wire.jmap.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.email.BlobAccess;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code Blob/get} (RFC 9404 §4.2): bytes of blobs as text or Base64, and their digests. */
record BlobGet(BlobAccess blobs) {
    /** JDK's names by those of the IANA registry. */
    static final Map<String, String> DIGESTS = Map.of("sha", "SHA-1", "sha-256", "SHA-256", "sha-512", "SHA-512");

    private static final String DIGEST = "digest:";
    private static final String DATA = "data";
    private static final String AS_TEXT = "data:asText";
    private static final String AS_BASE64 = "data:asBase64";
    private static final String SIZE = "size";
    private static final int MOST_OCTETS = 10_000_000;
    /** The bytes, their text and their Base64 are in memory together. */
    private static final long WORKING_FACTOR = 4;

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        Set<String> ids = GetMethod.ids(arguments, "ids", context)
                .orElseThrow(() -> new MethodError("requestTooLarge", "name the blobs that you want"));
        List<String> properties = arguments.texts("properties").orElse(List.of(DATA, SIZE));
        properties.forEach(BlobGet::requireKnown);
        long offset = arguments.number("offset", 0).orElse(0L);
        Optional<Long> length = arguments.number("length", 0);
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        ArrayNode list = response.putArray("list");
        ArrayNode notFound = response.putArray("notFound");
        for (String id : ids) {
            Turns.next();
            blobs.open(account, id)
                    .ifPresentOrElse(
                            bytes -> {
                                ObjectNode json = json(id, bytes, offset, length, properties, context);
                                context.hold(Json.weight(json));
                                list.add(json);
                            },
                            () -> notFound.add(id));
        }
        return response;
    }

    private static void requireKnown(String property) {
        boolean isKnown = Set.of("id", DATA, AS_TEXT, AS_BASE64, SIZE).contains(property)
                || (property.startsWith(DIGEST) && DIGESTS.containsKey(property.substring(DIGEST.length())));
        if (!isKnown) {
            throw MethodError.invalid("there is no property '" + property + "'");
        }
    }

    private static ObjectNode json(
            String id, Slice whole, long offset, Optional<Long> length, List<String> properties, CallContext context) {
        ObjectNode json = Json.object().put("id", id);
        Slice range = whole.range(offset, length.orElse((long) whole.size()));
        if (properties.contains(SIZE)) {
            json.put(SIZE, whole.size());
        }
        boolean isCut = length.isPresent() && offset + length.get() > whole.size();
        if (isCut || offset > whole.size()) {
            json.put("isTruncated", true);
        }
        // Digests come first: they may wait, and the data would lie in memory uncounted meanwhile.
        for (String property : properties) {
            if (property.startsWith(DIGEST)) {
                json.put(property, Turns.whole(() -> digest(DIGESTS.get(property.substring(DIGEST.length())), range)));
            }
        }
        if (properties.stream().anyMatch(property -> property.startsWith(DATA))) {
            long working = WORKING_FACTOR * Math.min(range.size(), MOST_OCTETS);
            context.hold(working);
            data(json, range, properties);
            context.release(working);
        }
        return json;
    }

    private static void data(ObjectNode json, Slice range, List<String> properties) {
        if (range.size() > MOST_OCTETS) {
            throw new MethodError("requestTooLarge", "at most " + MOST_OCTETS + " octets are given at once");
        }
        byte[] bytes = range.toByteArray();
        boolean isText = DecodedText.isIn(StandardCharsets.UTF_8, bytes);
        if (properties.contains(AS_TEXT) || (properties.contains(DATA) && isText)) {
            json.put(AS_TEXT, isText ? new String(bytes, StandardCharsets.UTF_8) : null);
        }
        if (properties.contains(AS_BASE64) || (properties.contains(DATA) && !isText)) {
            json.put(AS_BASE64, Base64.getEncoder().encodeToString(bytes));
        }
        if (!isText && (properties.contains(AS_TEXT) || properties.contains(DATA))) {
            json.put("isEncodingProblem", true);
        }
    }

    private static String digest(@Nullable String algorithm, Slice bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            for (int from = 0; from < bytes.size(); from += 64 * 1024) {
                digest.update(bytes.toByteArray(from, Math.min(64 * 1024, bytes.size() - from)));
            }
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has " + algorithm, impossible);
        }
    }
}
