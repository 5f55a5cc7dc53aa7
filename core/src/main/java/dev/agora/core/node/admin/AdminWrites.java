package dev.agora.core.node.admin;

import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.mail.WriteResult;

/** Maps the result of an administrator's write to an answer or an error. Pure. */
final class AdminWrites {
    private AdminWrites() {}

    /**
     * The write, if it was done.
     *
     * @param check what the operator should do when nobody knows whether it was
     */
    static <T> WriteResult.Done<T> done(WriteResult<T> result, String check) throws AdminException {
        return switch (result) {
            case WriteResult.Done<T> done -> done;
            case WriteResult.Refused<T>(var reason, String text) ->
                throw reason == WriteResult.Reason.OTHER_STATE ? StateCheck.mismatch(text) : new AdminException(text);
            case WriteResult.Unavailable<T>(String text) -> throw new AdminException(text + "; nothing was changed");
            case WriteResult.Unknown<T>(String text) ->
                throw new AdminException(text + "; it may have been done: " + check);
        };
    }
}
