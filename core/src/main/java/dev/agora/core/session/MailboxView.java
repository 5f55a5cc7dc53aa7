package dev.agora.core.session;

import dev.agora.core.mail.MailboxChanges;
import dev.agora.core.mail.MailboxContent;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A client's view of its selected mailbox: the message numbers, and the position up to which changes were reported.
 * Holds a bit for each message, not the messages. Confined to its session. Source: RFC 9051 §2.3.1.2.
 */
public final class MailboxView {
    /** Bounds {@link #own}, which nothing empties after NOTIFY NONE. The client is told of further changes although it made them. */
    private static final int MOST_OWN = 1000;

    private static final int MOST_STEPS = 8;

    private final boolean isReadOnly;
    private final List<PositionRange> own = new ArrayList<>();
    private MailboxInfo info;
    private UidSet uids;
    private UidSet gone = UidSet.EMPTY;
    private Position upTo;
    private Position toldModSeq;

    /** The UID whose number was asked for last, unsigned, and that number; both 0 when the numbers have changed since. */
    private int lastAsked;

    private int lastNumber;

    /** The view of a client that has just selected {@code content}. */
    public MailboxView(MailboxContent content, boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
        this.info = content.info();
        this.uids = content.uids();
        this.upTo = content.position();
        this.toldModSeq = info.highestModSeq();
    }

    /** The mailbox as of the last update. */
    public MailboxInfo info() {
        return info;
    }

    /** Whether it was opened by EXAMINE. */
    public boolean isReadOnly() {
        return isReadOnly;
    }

    /** The messages that the client numbers: the first one is number 1. */
    public UidSet uids() {
        return uids;
    }

    /** Those of {@link #uids} that were there at {@link #upTo}. */
    public UidSet present() {
        return uids.without(gone);
    }

    /** Message number of a UID; 0 when the client does not know it. Quickest for UIDs in ascending order: others cost the gaps before them. */
    public int numberOf(Uid uid) {
        if (!uids.contains(uid)) {
            return 0;
        }
        long reached = lastAsked & Uid.MAX;
        int steps = 0;
        for (; steps < MOST_STEPS && reached < uid.value(); steps++) {
            reached = uids.next(reached + 1);
        }
        lastNumber = reached == uid.value() ? lastNumber + steps : uids.numberOf(uid);
        lastAsked = (int) uid.value();
        return lastNumber;
    }

    /** Position up to which changes were taken; the client was told of all, except expunges that are owed. */
    public Position upTo() {
        return upTo;
    }

    /** The MODSEQ from which the client may resynchronise: it is below each change that the client was not told of (RFC 7162 §3.2). */
    public Position toldModSeq() {
        return toldModSeq;
    }

    /** Whether messages are gone that the client still numbers. */
    public boolean owesExpunges() {
        return !gone.isEmpty();
    }

    /** Whether the client knows of changes after {@link #upTo}: its own. */
    public boolean isAhead() {
        return !own.isEmpty();
    }

    /** The positions after {@link #upTo} whose changes the client made itself, ascending. */
    public List<PositionRange> own() {
        return Collections.unmodifiableList(own);
    }

    /** The client itself made the changes at these positions, and hears of them by the reply. */
    public void know(List<PositionRange> ranges) {
        if (own.size() < MOST_OWN) {
            own.addAll(ranges);
        }
    }

    /**
     * Takes changes, and returns what the client must be told.
     *
     * @param mayExpunge false during FETCH, STORE and SEARCH by number (RFC 9051 §7.5.1): messages that are gone stay in the view
     */
    public MailboxUpdate update(MailboxChanges changes, boolean mayExpunge) {
        gone = gone.or(changes.gone().and(uids));
        UidSet expunged = mayExpunge ? gone : UidSet.EMPTY;
        UidSet before = uids;
        List<MessageRow> changed = changes.changed().stream()
                .filter(row -> before.contains(row.uid())
                        && !expunged.contains(row.uid())
                        && own.stream().noneMatch(range -> range.contains(row.modSeq())))
                .toList();
        uids = before.without(expunged).or(changes.arrived());
        lastAsked = 0;
        lastNumber = 0;
        gone = gone.without(expunged);
        info = changes.info();
        upTo = changes.upTo();
        if (changes.isComplete() && gone.isEmpty()) {
            toldModSeq = info.highestModSeq();
        }
        own.removeIf(range -> !range.last().isAfter(upTo));
        return new MailboxUpdate(before, expunged, changes.arrived(), changed);
    }
}
