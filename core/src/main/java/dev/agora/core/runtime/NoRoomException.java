package dev.agora.core.runtime;

/** A command needs more memory than its {@link Workspace} may take. It has changed nothing, and its client is told why it ends. */
public final class NoRoomException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoRoomException() {
        super(
                "this needs more memory than the server has left for the account: try again later, or with fewer messages or mailboxes",
                null,
                false,
                false);
    }
}
