package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;

/** The answer to a request: a response with status 200, or the problem for which the whole request failed. */
record Answer(int status, ObjectNode json) {
    static Answer of(RequestError error) {
        return new Answer(error.status(), error.json());
    }

    /** Whether it is a response, in which single calls may have failed. */
    boolean isResponse() {
        return status == 200;
    }

    /** What {@link #read} reads. */
    ObjectNode write() {
        return Json.object().put("status", status).set("answer", json);
    }

    /** What another node wrote. */
    static Answer read(JsonNode written) {
        return new Answer(written.path("status").asInt(), written.withObject("answer"));
    }
}
