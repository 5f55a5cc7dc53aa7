package dev.agora.core.mail.query;

/** The search index has not caught up with the account's mail yet, or a message cannot be read now; try again later. */
public final class SearchNotReadyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SearchNotReadyException() {
        this("the search index is still reading this account's mail: try again in a while");
    }

    SearchNotReadyException(String reason) {
        super(reason);
    }
}
