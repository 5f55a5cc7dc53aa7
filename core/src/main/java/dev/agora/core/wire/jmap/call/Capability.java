package dev.agora.core.wire.jmap.call;

import java.util.Optional;
import java.util.stream.Stream;

/** The capabilities that the server offers (RFC 8620 §2). */
public enum Capability {
    /** RFC 8620. */
    CORE("urn:ietf:params:jmap:core"),
    /** RFC 8621 §1.3.1. */
    MAIL("urn:ietf:params:jmap:mail"),
    /** RFC 8621 §1.3.2. */
    SUBMISSION("urn:ietf:params:jmap:submission"),
    /** RFC 8621 §1.3.3. */
    VACATION_RESPONSE("urn:ietf:params:jmap:vacationresponse"),
    /** RFC 8887. */
    WEB_SOCKET("urn:ietf:params:jmap:websocket"),
    /** RFC 9749. */
    WEB_PUSH("urn:ietf:params:jmap:webpush-vapid"),
    /** RFC 9404. */
    BLOB("urn:ietf:params:jmap:blob"),
    /** RFC 9425. */
    QUOTA("urn:ietf:params:jmap:quota");

    private final String uri;

    Capability(String uri) {
        this.uri = uri;
    }

    /** Whether it is the server's alone, and says nothing of an account. */
    public boolean isOfServer() {
        return this == CORE || this == WEB_SOCKET || this == WEB_PUSH;
    }

    /** Whether it holds for accounts that others share: nobody sends or answers as somebody else. */
    public boolean isShared() {
        return this != SUBMISSION && this != VACATION_RESPONSE;
    }

    /** Its URI. */
    public String uri() {
        return uri;
    }

    /** The capability with that URI; empty when this server has none. */
    static Optional<Capability> of(String uri) {
        return Stream.of(values())
                .filter(capability -> capability.uri.equals(uri))
                .findFirst();
    }
}
