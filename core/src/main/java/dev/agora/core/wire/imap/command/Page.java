package dev.agora.core.wire.imap.command;

import dev.agora.core.model.UidSet;

/**
 * A range of search results (RFC 9394 §3.1): {@code 1:100} is the first hundred, {@code -1:-100} the last hundred.
 *
 * @param first one end, from 1
 * @param last the other, which may be smaller
 * @param isFromEnd whether it is counted from the end
 */
public record Page(long first, long last, boolean isFromEnd) {
    /** How many results there must be to fill the page. */
    public long reach() {
        return Math.max(first, last);
    }

    /** Those of the results that are on the page. */
    public UidSet of(UidSet results) {
        long near = Math.min(first, last);
        long far = Math.min(reach(), results.size());
        if (near > far) {
            return UidSet.EMPTY;
        }
        long from = isFromEnd ? results.size() + 1 - far : near;
        long to = isFromEnd ? results.size() + 1 - near : far;
        return results.within(
                results.at((int) from).value(), results.at((int) to).value());
    }

    /** The page as it is written in the protocol. */
    @Override
    public String toString() {
        String sign = isFromEnd ? "-" : "";
        return sign + first + ":" + sign + last;
    }
}
