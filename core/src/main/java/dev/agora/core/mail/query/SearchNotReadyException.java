package dev.agora.core.mail.query;

/** The search index has not caught up with the account's mail yet; try again later. */
public final class SearchNotReadyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SearchNotReadyException() {
        super("the search index is still reading this account's mail: try again in a while");
    }
}
