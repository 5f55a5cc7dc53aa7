package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.index.FlagIndex;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.encode.FetchWriter;
import java.util.List;
import java.util.Set;

/**
 * Answers a FETCH of UIDs and flags for most of a mailbox, as a client without CONDSTORE sends it each time it synchronises. Reads only the messages that the
 * mailbox's {@link FlagIndex} lacks or that changed since, and leaves a new index. Confined to one command.
 */
final class FlagFetch {
    private static final Set<FetchItem> ITEMS = Set.of(FetchItem.Simple.UID, FetchItem.Simple.FLAGS);

    private final Client client;
    private final SelectedMailbox mailbox;
    private final List<FetchItem> items;
    private final FetchWriter writer;
    private final FlagIndex known;
    private final FlagIndex.Builder next;
    private final Turns turns = new Turns();

    /** The wanted messages whose flags are still those of the index. */
    private final UidSet unchanged;

    /** The first of those that was not told yet; 0 when all were. */
    private long untold;

    private String lastFlags = "";

    private FlagFetch(Client client, List<FetchItem> items, FlagIndex known, UidSet wanted) {
        this.client = client;
        this.mailbox = client.selected();
        this.items = items;
        this.writer = new FetchWriter(client.out);
        this.known = known;
        this.next = new FlagIndex.Builder(wanted.size());
        UidSet indexed = wanted.and(known.uids());
        this.unchanged =
                indexed.without(mailbox.changedAmong(indexed, known.asOf().value()));
        this.untold = unchanged.next(1);
    }

    /** Tells these items of the wanted messages. Returns false, and tells nothing, when an index does not help or finds no room. */
    static boolean tell(Client client, List<FetchItem> items, UidSet wanted) {
        SelectedMailbox mailbox = client.selected();
        boolean needsModSeq = client.enabled.isCondstore && items.contains(FetchItem.Simple.FLAGS);
        if (needsModSeq || !ITEMS.containsAll(items) || !mailbox.isWorthAnIndex(wanted)) {
            return false;
        }
        MailboxIndexes.Mailbox name = mailbox.indexName();
        FlagIndex known = client.indexes.flags(name);
        if (!client.workspace().tryTake(known.octets() + (long) Character.BYTES * wanted.size())) {
            return false;
        }
        FlagIndex told = new FlagFetch(client, items, known, wanted).tellAll(wanted);
        if (!client.connection.isClosing()) {
            client.indexes.keep(name, told);
        }
        return true;
    }

    private FlagIndex tellAll(UidSet wanted) {
        mailbox.messages(wanted.without(unchanged), row -> {
            tellUnchangedBelow(row.uid().value());
            tellOne(row.uid(), String.join(" ", row.flags()));
        });
        tellUnchangedBelow(Long.MAX_VALUE);
        return next.build(mailbox.view().upTo());
    }

    private void tellUnchangedBelow(long end) {
        while (untold != 0 && untold < end && !client.connection.isClosing()) {
            Uid uid = new Uid(untold);
            tellOne(uid, known.flags(uid));
            untold = unchanged.next(untold + 1);
            client.drainWhenLarge();
            turns.next();
        }
    }

    private void tellOne(Uid uid, String flags) {
        next.add(uid, flags);
        if (!flags.equals(lastFlags) && !flags.isEmpty() && items.contains(FetchItem.Simple.FLAGS)) {
            mailbox.updates().learn(List.of(flags.split(" ")));
            lastFlags = flags;
        }
        writer.uidAndFlags(mailbox.view().numberOf(uid), uid, flags, mailbox.isRecent(uid), items);
    }
}
