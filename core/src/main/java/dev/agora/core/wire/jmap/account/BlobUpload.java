package dev.agora.core.wire.jmap.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Results;
import dev.agora.core.wire.jmap.call.SetMethod;
import dev.agora.core.wire.jmap.email.BlobAccess;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;

/**
 * {@code Blob/upload} (RFC 9404 §4.1): blobs made of text, of Base64, and of pieces of other blobs.
 *
 * @param mostOctets largest blob
 */
record BlobUpload(BlobAccess blobs, long mostOctets) {
    /** Pieces of which one blob is made. */
    static final int MOST_SOURCES = 64;

    private static final int LONGEST_REFERENCE = 256;

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        SetMethod.requireFew(arguments.object("create").size());
        ObjectNode created = Json.object();
        ObjectNode notCreated = Json.object();
        ObjectNode left = Json.object().setAll(arguments.object("create"));
        while (!left.isEmpty()) {
            Turns.next();
            String key = next(left);
            try {
                ObjectNode made = create(account, left.remove(key), context);
                created.set(key, made);
                context.created(key, made.path("id").asText());
            } catch (MethodError error) {
                notCreated.set(key, error.ofObject());
            }
        }
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        response.set("created", created.isEmpty() ? null : created);
        response.set("notCreated", notCreated.isEmpty() ? null : notCreated);
        return response;
    }

    /** One that is made of none of the others that are left, if there is one (RFC 8620 §5.3). */
    private static String next(ObjectNode left) {
        return left.propertyStream()
                .filter(blob -> blob.getValue()
                        .path("data")
                        .valueStream()
                        .limit(MOST_SOURCES)
                        .map(source -> source.path("blobId").asText())
                        .noneMatch(id ->
                                id.startsWith("#") && id.length() <= LONGEST_REFERENCE && left.has(id.substring(1))))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(left.fieldNames().next());
    }

    private ObjectNode create(AccountId account, JsonNode blob, CallContext context) {
        JsonNode sources = blob.path("data");
        if (!sources.isArray() || sources.size() > MOST_SOURCES) {
            throw MethodError.invalidProperties("data is a list of at most " + MOST_SOURCES + " sources", "data");
        }
        try (Spool content = context.mail().spoolToKeep()) {
            for (JsonNode source : sources) {
                Turns.next();
                Slice bytes = bytes(account, source, context);
                if (content.octets() + bytes.size() > mostOctets) {
                    throw new MethodError("tooLarge", "a blob has at most " + mostOctets + " octets");
                }
                content.write(bytes);
            }
            long octets = content.octets();
            BlobId id = Results.require(context.mail().upload(account, content));
            return Json.object()
                    .put("id", BlobAccess.idOf(id))
                    .put("type", blob.path("type").asText("application/octet-stream"))
                    .put("size", octets);
        }
    }

    private Slice bytes(AccountId account, JsonNode source, CallContext context) {
        if (Stream.of("data:asText", "data:asBase64", "blobId")
                        .filter(source::hasNonNull)
                        .count()
                > 1) {
            throw MethodError.invalidProperties("a source is either text, Base64 or a blob", "data");
        }
        if (source.path("data:asText").isTextual()) {
            return Slice.of(source.get("data:asText").textValue().getBytes(StandardCharsets.UTF_8));
        }
        if (source.path("data:asBase64").isTextual()) {
            try {
                return Slice.of(
                        Base64.getDecoder().decode(source.get("data:asBase64").textValue()));
            } catch (IllegalArgumentException malformed) {
                throw MethodError.invalidProperties("data:asBase64 is no Base64: " + malformed.getMessage(), "data");
            }
        }
        if (!source.path("blobId").isTextual()) {
            throw MethodError.invalidProperties("a source has data:asText, data:asBase64 or blobId", "data");
        }
        String id = context.id(source.get("blobId").textValue());
        Slice whole = blobs.openIntact(account, id)
                .orElseThrow(() -> new MethodError("blobNotFound", "there is no blob " + id)
                        .with("notFound", Json.array().add(id)));
        return range(whole, source);
    }

    private static Slice range(Slice whole, JsonNode source) {
        long offset =
                source.hasNonNull("offset") ? Json.number(source.get("offset")).orElse(-1L) : 0;
        long length =
                source.hasNonNull("length") ? Json.number(source.get("length")).orElse(-1L) : whole.size() - offset;
        if (offset < 0 || length < 0 || length > whole.size() - offset) {
            throw MethodError.invalidProperties("the blob has " + whole.size() + " octets, not that range", "data");
        }
        return whole.range(offset, length);
    }
}
