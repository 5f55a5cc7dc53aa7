package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.Spool;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.NewMessage;
import dev.agora.core.wire.imap.command.SequenceSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds commands that a client sent without waiting for replies (RFC 9051 §5.5), so that they share one commit: small APPENDs to one mailbox, or silent
 * UID STOREs of one change. Programs that synchronise send such a command for each message. Confined to its connection.
 */
final class Pipeline {
    /** Few enough for the store to apply them in one step. */
    private static final int MOST_COMMANDS = 100;

    /** Of all that are held together, as the client sent them. */
    private static final int MOST_OCTETS = 256 * 1024;

    /** Of one command. Nothing counts the memory of one that is held. */
    private static final int MOST_RANGES = 1024;

    private List<ImapCommand> held = List.of();
    private long heldOctets;

    /** Those behind the first one while that is carried out, until it answers them. */
    private List<ImapCommand> behind = List.of();

    /** Whether a command is of a kind that may wait for others. */
    static boolean mayHold(ImapCommand command) {
        if (command instanceof ImapCommand.Append(var _, var _, List<NewMessage> messages) && messages.size() == 1) {
            long octets = messages.getFirst().octets().size();
            return octets > 0 && octets <= Spool.MOST_IN_MEMORY;
        }
        return command instanceof ImapCommand.Store store
                && store.uid()
                && store.silent()
                && !(store.set() instanceof MessageSet.Named(SequenceSet named)
                        && named.ranges().size() > MOST_RANGES)
                && store.unchangedSince().isEmpty();
    }

    /** Whether a command of so many octets may join those that are held; false when none is. */
    boolean continuesWith(ImapCommand next, long octets) {
        boolean hasRoom = held.size() < MOST_COMMANDS && heldOctets + octets <= MOST_OCTETS;
        return !held.isEmpty() && hasRoom && mayHold(next) && areAlike(held.getFirst(), next);
    }

    private static boolean areAlike(ImapCommand first, ImapCommand next) {
        if (first instanceof ImapCommand.Append one && next instanceof ImapCommand.Append other) {
            return one.mailbox().equals(other.mailbox());
        }
        return first instanceof ImapCommand.Store one
                && next instanceof ImapCommand.Store other
                && one.change().equals(other.change());
    }

    /** Holds a command, with a copy of its message: the caller closes the spool. */
    void hold(ImapCommand command, long octets) {
        heldOctets += octets;
        held = held.isEmpty() ? new ArrayList<>() : held;
        held.add(command instanceof ImapCommand.Append append ? withCopy(append) : command);
    }

    private static ImapCommand withCopy(ImapCommand.Append append) {
        NewMessage message = append.messages().getFirst();
        return new ImapCommand.Append(
                append.tag(),
                append.mailbox(),
                List.of(new NewMessage(
                        message.flags(), message.date(), message.octets().inMemory())));
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Carries out the first command, which may answer {@link #behind} too. If it does not, each of those is carried out alone, for a reply of its own. */
    void finish(Consumer<ImapCommand> carryOut) {
        ImapCommand first = held.getFirst();
        behind = held.subList(1, held.size());
        held = List.of();
        heldOctets = 0;
        carryOut.accept(first);
        List<ImapCommand> unanswered = behind;
        behind = List.of();
        unanswered.forEach(carryOut);
    }

    /** The commands that may share the commit of the present one, which is of the same kind. */
    <C extends ImapCommand> List<C> behind(Class<C> kind) {
        return behind.stream().map(kind::cast).toList();
    }

    /** The present command has answered so many of those behind it. */
    void answered(int count) {
        behind = behind.subList(count, behind.size());
    }
}
