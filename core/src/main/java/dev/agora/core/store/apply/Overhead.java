package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Reason;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the rows of an account's messages take beyond the usual: for tiny messages, long keywords and very many places. Ordinary mail has no overhead.
 * A message counts until it is purged. The figures are part of the log's format (ADR 118). Confined to one operation on the applying thread.
 */
final class Overhead {
    /** A message takes at least so much, and may have so much for its keywords and places. */
    private static final int USUAL_OCTETS = 512;

    private static final int PLACE_OCTETS = 64;

    /** What an account with a smaller quota may have. */
    private static final long LEAST_BOUND = 16_000_000;

    private final WriteSet writes;
    private final AccountId account;
    private long growth;
    private @Nullable Boolean isCounted;

    Overhead(WriteSet writes, AccountId account) {
        this.writes = writes;
        this.account = account;
    }

    /** Whether the log has reached {@link LogFormats#COUNTED_OVERHEAD}. */
    boolean isCounted() {
        if (isCounted == null) {
            isCounted = writes.hasFormat(LogFormats.COUNTED_OVERHEAD);
        }
        return isCounted;
    }

    /** Counts the change of a message's row; null stands for no row. */
    void count(@Nullable StoredEmail before, @Nullable StoredEmail after) {
        growth += octetsOf(after) - octetsOf(before);
    }

    private static long octetsOf(@Nullable StoredEmail email) {
        return email == null
                ? 0
                : octetsOf(email, email.keywords(), email.mailboxes().size());
    }

    private static long octetsOf(StoredEmail email, Set<String> keywords, int places) {
        long labels = Flags.keywordCharacters(keywords) + (long) PLACE_OCTETS * places;
        return Math.max(0, USUAL_OCTETS - email.content().octets()) + Math.max(0, labels - USUAL_OCTETS);
    }

    /** Refuses the operation if it has raised the overhead, and that is now more than the quota. */
    void requireWithin(long quota) {
        if (growth > 0) {
            requireRoom(quota, growth);
        }
    }

    /** The same for one message, before it gets these keywords and so many places. */
    void requireWithin(long quota, StoredEmail email, Set<String> keywords, int places) {
        long more = octetsOf(email, keywords, places) - octetsOf(email);
        if (more > 0) {
            requireRoom(quota, growth + more);
        }
    }

    private void requireRoom(long quota, long octets) {
        long bound = Math.max(quota, LEAST_BOUND);
        if (quota > 0 && isCounted() && stored() + octets > bound) {
            throw new Refusal(
                    Reason.OVER_QUOTA,
                    "the keywords and tiny messages of this account would take more than " + bound
                            + " octets: remove some; deleted messages count until they are purged");
        }
    }

    /** Stores what was counted. What is older than the format was never added, so the sum may fall below zero. */
    void write() {
        if (growth == 0 || !isCounted()) {
            return;
        }
        long octets = stored() + growth;
        if (octets > 0) {
            writes.put(Table.META, Keys.overhead(account), Keys.number(octets));
        } else {
            forget();
        }
    }

    /** Removes the sum, as for a deleted account. */
    void forget() {
        if (stored() > 0) {
            writes.delete(Table.META, Keys.overhead(account));
        }
    }

    private long stored() {
        return writes.number(Table.META, Keys.overhead(account));
    }
}
