package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.http.HttpRequest;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.Map;

/** A request fails as a whole: problem details for an HTTP answer (RFC 8620 §3.6.1, RFC 7807). */
public final class RequestError extends Exception {
    private static final long serialVersionUID = 1;
    private static final String PREFIX = "urn:ietf:params:jmap:error:";
    private static final String PLAIN = "about:blank";

    private final int status;
    private final transient ObjectNode json;
    private final transient Map<String, String> fields;

    private RequestError(int status, String type, String detail, Map<String, String> fields) {
        super(detail, null, false, false);
        this.fields = fields;
        this.status = status;
        this.json = Json.object().put("type", type).put("status", status).put("detail", detail);
    }

    /** One of the errors of JMAP, such as {@code notJSON}. */
    public static RequestError of(String type, String detail) {
        return new RequestError(400, PREFIX + type, detail, Map.of());
    }

    /** What came is no JSON as JMAP has it. */
    public static RequestError notJson(IOException malformed) {
        String detail = malformed instanceof CharacterCodingException
                ? "it is no UTF-8"
                : String.valueOf(malformed.getMessage()).lines().findFirst().orElse("");
        return of("notJSON", "the request is no I-JSON: " + detail);
    }

    /** A limit of the session resource is exceeded. */
    public static RequestError limit(String name, String detail) {
        return limit(400, name, detail);
    }

    /** The same with another status. */
    public static RequestError limit(int status, String name, String detail) {
        RequestError error = new RequestError(status, PREFIX + "limit", detail, Map.of());
        error.json.put("limit", name);
        return error;
    }

    /** An error that HTTP has a status for. */
    public static RequestError http(int status, String detail) {
        return new RequestError(status, PLAIN, detail, Map.of());
    }

    /** Refuses a request that has another HTTP method than this one. */
    public static void requireMethod(HttpRequest request, String method) throws RequestError {
        if (!request.is(method)) {
            String allowed = method.equals("GET") ? "GET, HEAD" : method; // RFC 9110 §15.5.6.
            throw new RequestError(405, PLAIN, "the method here is " + method, Map.of("Allow", allowed));
        }
    }

    /** The status of the answer. */
    public int status() {
        return status;
    }

    /** Header fields that belong to this error. */
    public Map<String, String> fields() {
        return fields;
    }

    /** Its body. */
    public ObjectNode json() {
        return json;
    }
}
