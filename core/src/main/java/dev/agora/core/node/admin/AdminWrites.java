package dev.agora.core.node.admin;

import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.Reason;
import java.io.IOException;

/** Maps the result of an administrator's write to an answer or an error. Stateless. */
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
                throw reason == Reason.OTHER_STATE ? StateCheck.mismatch(text) : new AdminException(text);
            case WriteResult.Unavailable<T>(String text) -> throw new AdminException(text + "; nothing was changed");
            case WriteResult.Unknown<T>(String text) ->
                throw AdminException.unknownOutcome(text + "; it may have been done: " + check);
        };
    }

    /** The value of a result for which nothing was written. */
    static <T> T found(WriteResult<T> result) throws AdminException {
        return done(result, "try again").value();
    }

    /** Changes the Raft group; the reason of a failure becomes the error. */
    static void changeGroup(GroupChange change) throws AdminException {
        try {
            change.run();
        } catch (IOException refused) {
            throw AdminException.of(refused);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AdminException("the node stops", interrupted);
        }
    }

    /** A change of the Raft group, which waits for other nodes. */
    interface GroupChange {
        void run() throws IOException, InterruptedException;
    }
}
