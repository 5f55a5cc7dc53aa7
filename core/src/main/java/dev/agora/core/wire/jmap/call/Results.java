package dev.agora.core.wire.jmap.call;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.objects.Outcome;
import dev.agora.core.model.Reason;

/** Maps the outcome of a write to JMAP's errors (RFC 8620 §3.6.2, §5.3). Pure. */
public final class Results {
    private Results() {}

    /** The value of a write. @throws MethodError when it failed, or its end is not known */
    public static <T> T require(WriteResult<T> result) {
        return switch (result) {
            case WriteResult.Done<T>(T value, var _) -> value;
            case WriteResult.Refused<T>(var reason, String text) -> throw error(reason, text);
            case WriteResult.Unavailable<T>(String text) -> throw new MethodError("serverUnavailable", text);
            case WriteResult.Unknown<T>(String text) ->
                throw new MethodError(
                        "serverPartialFail",
                        "it is not known whether this was done: " + text + "; synchronise before you repeat a create");
        };
    }

    /** The error of one object of several. */
    public static MethodError error(Outcome.Refusal refusal) {
        return error(refusal.reason(), refusal.text());
    }

    private static MethodError error(Reason reason, String text) {
        String type = switch (reason) {
            case NOT_FOUND -> "notFound";
            case EXISTS -> "alreadyExists";
            case INVALID -> "invalidProperties";
            case FORBIDDEN -> "forbidden";
            case TOO_LARGE -> "tooLarge";
            case OVER_QUOTA -> "overQuota";
            // A full disk is not the user's fault, and the client should try again later.
            case NO_SPACE -> "serverUnavailable";
            case OTHER_STATE -> "stateMismatch";
            case HAS_CHILDREN -> "mailboxHasChild";
            case HAS_EMAILS -> "mailboxHasEmail";
        };
        return new MethodError(type, text);
    }
}
