package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.index.FlagIndex;
import dev.agora.core.mail.index.IndexedMailbox;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.encode.FetchWriter;
import java.util.List;
import java.util.Set;

/**
 * Answers a FETCH of UIDs, flags and MODSEQs for most of a mailbox from its {@link FlagIndex}. Many clients send that each time they synchronise. Confined to
 * one command.
 */
final class FlagFetch {
    private static final Set<FetchItem> ITEMS =
            Set.of(FetchItem.Simple.UID, FetchItem.Simple.FLAGS, FetchItem.Simple.MODSEQ);

    private final Client client;
    private final SelectedMailbox mailbox;
    private final List<FetchItem> items;
    private final FetchWriter writer;
    private String lastFlags = "";

    FlagFetch(Client client, List<FetchItem> items) {
        this.client = client;
        this.mailbox = client.selected();
        this.items = items;
        this.writer = new FetchWriter(client.out);
    }

    /** Tells the items of the wanted messages. Returns false, and tells nothing, when an index does not help or finds no room. */
    boolean tell(UidSet wanted) {
        if (!ITEMS.containsAll(items)) {
            return false;
        }
        IndexedMailbox indexes = mailbox.indexes();
        return indexes.isWorthAnIndex(wanted)
                && indexes.flags(
                        wanted, mailbox.view().upTo(), items.contains(FetchItem.Simple.MODSEQ), mailbox, this::tellOne);
    }

    private void tellOne(Uid uid, String flags, long modSeq) {
        if (client.connection.isClosing()) {
            return;
        }
        if (!flags.equals(lastFlags) && !flags.isEmpty() && items.contains(FetchItem.Simple.FLAGS)) {
            mailbox.updates().learn(List.of(flags.split(" ")));
            lastFlags = flags;
        }
        if (items.contains(FetchItem.Simple.MODSEQ)) {
            mailbox.updates().shown(modSeq);
        }
        writer.indexed(mailbox.view().numberOf(uid), uid, flags, modSeq, mailbox.isRecent(uid), items);
        client.drainWhenLarge();
    }
}
