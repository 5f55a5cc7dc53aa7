package dev.agora.core.mail.index;

import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Workspace;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The indexes of one mailbox. Each use brings an index up to date, and keeps it when it covers most of the mailbox. Confined to one command. */
public final class IndexedMailbox {
    /** With them an index of flags is five times as large. */
    private static final int MOST_MOD_SEQS = 250_000;

    private final MailboxIndexes kept;
    private final Supplier<MailboxIndexes.Mailbox> name;
    private final long messages;
    private final Workspace workspace;

    IndexedMailbox(MailboxIndexes kept, Supplier<MailboxIndexes.Mailbox> name, long messages, Workspace workspace) {
        this.kept = kept;
        this.name = name;
        this.messages = messages;
        this.workspace = workspace;
    }

    /** Whether some messages are many, and most of the mailbox. An index of fewer would push out that of the whole. */
    public boolean isWorthAnIndex(UidSet some) {
        return some.size() >= MailboxIndexes.FEWEST_MESSAGES && some.size() > messages / 2;
    }

    /** The wanted messages in the order of these sort keys of either protocol. @throws NoRoomException when the workspace is full */
    public SortIndex order(List<?> keys, UidSet wanted, SortIndex.Sorter sorter) {
        if (wanted.size() < MailboxIndexes.FEWEST_MESSAGES) {
            return SortIndex.of(wanted, sorter);
        }
        MailboxIndexes.Order order = new MailboxIndexes.Order(name.get(), keys);
        SortIndex known = Objects.requireNonNullElse(kept.orders.getIfPresent(order), SortIndex.EMPTY);
        SortIndex next = known.update(wanted, sorter, workspace);
        // The unread part of a mailbox must not push out an index of the whole, unless that lacks much.
        boolean isPart = messages - wanted.size() >= MailboxIndexes.FEWEST_MESSAGES
                && wanted.size() < known.messages().size()
                && wanted.without(known.messages()).size() < MailboxIndexes.FEWEST_MESSAGES;
        if (isWorthAnIndex(next.messages()) && !isPart) {
            kept.orders.put(order, next);
        }
        return next;
    }

    /** Visits what {@code THREAD} compares of the wanted messages, in ascending order of UID. A first index takes its salt from {@code salts}. */
    public void threads(
            UidSet wanted, LongSupplier salts, ThreadIndex.Reader reader, Consumer<ThreadIndex.Entry> visitor) {
        MailboxIndexes.Mailbox mailbox = name.get();
        Objects.requireNonNullElseGet(kept.threads.getIfPresent(mailbox), () -> new ThreadIndex(salts.getAsLong()))
                .visit(wanted, reader, workspace, visitor)
                .filter(next -> isWorthAnIndex(next.messages()))
                .ifPresent(next -> kept.threads.put(mailbox, next));
    }

    /**
     * Visits the flags of the wanted messages in ascending order of UID.
     *
     * @param now a position of the account that the reader has reached
     * @return false, without a visit, when the workspace has no room, or MODSEQs are needed and the index would be too large with them
     */
    public boolean flags(
            UidSet wanted, Position now, boolean needsModSeqs, FlagIndex.Reader reader, FlagIndex.Visitor visitor) {
        MailboxIndexes.Mailbox mailbox = name.get();
        FlagIndex known = Objects.requireNonNullElse(kept.flags.getIfPresent(mailbox), FlagIndex.EMPTY);
        boolean withModSeqs = (needsModSeqs || known.hasModSeqs()) && wanted.size() <= MOST_MOD_SEQS;
        long octets = known.octets() + (long) (Character.BYTES + (withModSeqs ? Long.BYTES : 0)) * wanted.size();
        if ((needsModSeqs && !withModSeqs) || !workspace.tryTake(octets)) {
            return false;
        }
        FlagIndex next = known.visit(wanted, now, withModSeqs, reader, visitor);
        if (isWorthAnIndex(next.messages())) {
            kept.flags.put(mailbox, next);
        }
        workspace.release(octets);
        return true;
    }
}
