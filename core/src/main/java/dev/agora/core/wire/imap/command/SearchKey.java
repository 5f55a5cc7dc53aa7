package dev.agora.core.wire.imap.command;

import dev.agora.core.model.TimeRange;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** One criterion of SEARCH (RFC 9051 §6.4.4, RFC 3501 §6.4.4, RFC 5032, RFC 7162 §3.1.5, RFC 8474 §6). */
public sealed interface SearchKey {
    /** Whether this key, or one inside it, is of a kind. */
    default boolean has(Class<? extends SearchKey> kind) {
        return switch (this) {
            case And and -> and.keys().stream().anyMatch(key -> key.has(kind));
            case Or or -> or.keys().stream().anyMatch(key -> key.has(kind));
            case Not not -> not.key().has(kind);
            default -> kind.isInstance(this);
        };
    }

    /** Every message. */
    record All() implements SearchKey {}

    /** All of the keys. */
    record And(List<SearchKey> keys) implements SearchKey {
        /** Copies the list. */
        public And {
            keys = List.copyOf(keys);
        }
    }

    /** At least one of the keys. */
    record Or(List<SearchKey> keys) implements SearchKey {
        /** Copies the list. */
        public Or {
            keys = List.copyOf(keys);
        }
    }

    /** Not the key. */
    record Not(SearchKey key) implements SearchKey {}

    /** Has a system flag, such as {@code \Seen}. */
    record Flag(String name) implements SearchKey {}

    /** Has a keyword, in letters of any size. */
    record Keyword(String name) implements SearchKey {}

    /** {@code \Recent}: arrived since the mailbox was last selected. */
    record Recent() implements SearchKey {}

    /** By message number. */
    record Numbers(SequenceSet set) implements SearchKey {}

    /** By UID. */
    record Uids(SequenceSet set) implements SearchKey {}

    /** {@code $}: the result saved by the last SEARCH RETURN (SAVE), of messages; the processor resolves it. */
    record SavedResult() implements SearchKey {}

    /** By date without time and zone. */
    record Date(Of of, Relation relation, LocalDate day) implements SearchKey {
        /** Which date. */
        public enum Of {
            /** The internal date. */
            INTERNAL,
            /** The Date header field. */
            SENT,
            /** When it came into the mailbox (RFC 8514). */
            SAVED
        }

        /** The comparison of the message's date with the given day. */
        public enum Relation {
            /** Earlier. */
            BEFORE,
            /** That day. */
            ON,
            /** That day or later. */
            SINCE
        }

        /** The instants of the matching days, in UTC. */
        public TimeRange range() {
            Instant midnight = day.atStartOfDay().toInstant(ZoneOffset.UTC);
            return switch (relation) {
                case BEFORE -> TimeRange.until(midnight);
                case ON -> new TimeRange(midnight, midnight.plus(Duration.ofDays(1)));
                case SINCE -> TimeRange.since(midnight);
            };
        }
    }

    /** A header field contains the text, decoded, without regard to case; an empty text asks that the field is there. */
    record Header(String field, String text) implements SearchKey {}

    /** The body contains the text. */
    record Body(String text) implements SearchKey {}

    /** Header or body contain the text. */
    record Text(String text) implements SearchKey {}

    /** More octets than this. */
    record Larger(long octets) implements SearchKey {}

    /** Fewer octets than this. */
    record Smaller(long octets) implements SearchKey {}

    /** MODSEQ of at least this. */
    record ModSeq(long least) implements SearchKey {}

    /** Internal date at least so long ago (WITHIN). */
    record Older(long seconds) implements SearchKey {
        /** The matching dates. They and {@code now} are in whole milliseconds. */
        public TimeRange range(Instant now) {
            return TimeRange.until(now.minusSeconds(seconds).plusMillis(1));
        }
    }

    /** Internal date at most so long ago (WITHIN). */
    record Younger(long seconds) implements SearchKey {
        /** The matching dates. */
        public TimeRange range(Instant now) {
            return TimeRange.since(now.minusSeconds(seconds));
        }
    }

    /** The object id of the message (RFC 8474). */
    record EmailIdentity(String id) implements SearchKey {}

    /** The object id of its thread (RFC 8474). */
    record ThreadIdentity(String id) implements SearchKey {}
}
