package dev.agora.core.wire.jmap.account;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.email.BlobAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The methods on blobs and quotas, and {@code Core/echo}. */
public final class AccountMethods {
    private AccountMethods() {}

    /** All of them; an upload has at most {@code mostOctets}. */
    public static List<JmapMethod> all(BlobAccess blobs, long mostOctets) {
        List<JmapMethod> methods = new ArrayList<>(List.of(
                JmapMethod.read("Core/echo", Capability.CORE, (arguments, _) -> arguments.json()),
                JmapMethod.write("Blob/copy", Capability.CORE, new BlobCopy(blobs)::call),
                JmapMethod.write("Blob/upload", Capability.BLOB, new BlobUpload(blobs, mostOctets)::call),
                JmapMethod.read("Blob/get", Capability.BLOB, new BlobGet(blobs)::call),
                JmapMethod.read("Blob/lookup", Capability.BLOB, new BlobLookup()::call)));
        methods.addAll(QuotaMethods.all());
        return methods;
    }

    /** What the session says of blobs (RFC 9404 §3.1). */
    public static ObjectNode limits(long mostOctets) {
        ObjectNode limits =
                Json.object().put("maxSizeBlobSet", mostOctets).put("maxDataSources", BlobUpload.MOST_SOURCES);
        limits.set("supportedTypeNames", Json.array(BlobLookup.TYPES, type -> type));
        limits.set("supportedDigestAlgorithms", Json.array(new TreeSet<>(BlobGet.DIGESTS.keySet()), name -> name));
        return limits;
    }
}
