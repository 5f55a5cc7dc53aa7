package dev.agora.core.wire.imap.execute;

import dev.agora.core.model.UidSet;

/**
 * What is known so far of the result of a search. Pure.
 *
 * @param may the messages that can match
 * @param sure those of them that do
 */
record SearchScope(UidSet may, UidSet sure) {
    static SearchScope exactly(UidSet uids) {
        return new SearchScope(uids, uids);
    }

    static SearchScope atMost(UidSet uids) {
        return new SearchScope(uids, UidSet.EMPTY);
    }

    /** The messages that must be read. */
    UidSet open() {
        return may.without(sure);
    }

    /** What is known once some of the open messages were read, of which {@code found} match. */
    SearchScope afterReading(UidSet read, UidSet found) {
        return new SearchScope(may.without(read).or(found), sure.or(found));
    }

    SearchScope and(SearchScope other) {
        return new SearchScope(may.and(other.may), sure.and(other.sure));
    }

    SearchScope or(SearchScope other) {
        return new SearchScope(may.or(other.may), sure.or(other.sure));
    }

    /** The opposite among some messages. */
    SearchScope not(UidSet among) {
        return new SearchScope(among.without(sure), among.without(may));
    }
}
