package dev.agora.core.mail.index;

import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What {@code THREAD} compares of each message of a mailbox, as fingerprints. That never changes for a UID. Immutable. */
public final class ThreadIndex {
    private final long salt;
    private final UidSet uids;

    /** In ascending order of UID. */
    private final List<Entry> entries;

    private final long octets;

    /**
     * One message. An empty text has the fingerprint 0.
     *
     * @param subject the fingerprint of its base subject
     * @param id that of its message-id
     * @param references those of the ids before it, the parent last; not to be changed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Entry(Uid uid, long sentMillis, long subject, boolean isReply, long id, long[] references) {
        private static final int OCTETS = 96;

        long octets() {
            return OCTETS + (long) Long.BYTES * references.length;
        }
    }

    /** Reads a mailbox in the store. */
    @FunctionalInterface
    public interface Reader {
        /** Visits the entries of messages in ascending order of UID, with fingerprints of that salt. */
        void entries(UidSet some, long salt, Consumer<Entry> visitor);
    }

    /** An index without messages, whose fingerprints will be made with this salt. */
    ThreadIndex(long salt) {
        this(salt, UidSet.EMPTY, List.of(), 0);
    }

    private ThreadIndex(long salt, UidSet uids, List<Entry> entries, long octets) {
        this.salt = salt;
        this.uids = uids;
        this.entries = entries;
        this.octets = octets;
    }

    UidSet messages() {
        return uids;
    }

    long octets() {
        return octets;
    }

    /** Visits the wanted messages, and returns their index; empty when that is too large to be kept, or the workspace had no room. Reads only those that this one lacks. */
    Optional<ThreadIndex> visit(UidSet wanted, Reader reader, Workspace workspace, Consumer<Entry> visitor) {
        Pass pass = new Pass(wanted, workspace, visitor);
        reader.entries(wanted.without(uids), salt, entry -> {
            pass.visitKnownBelow(entry.uid.value());
            pass.visit(entry);
        });
        pass.visitKnownBelow(Long.MAX_VALUE);
        return pass.index();
    }

    /** One walk along the known entries, which gathers the next index. Confined to its command. */
    private final class Pass {
        private final UidSet wanted;
        private final Workspace workspace;
        private final Consumer<Entry> visitor;
        private final List<Entry> gathered = new ArrayList<>();
        private boolean hasRoom = true;
        private long taken;
        private int reached;

        Pass(UidSet wanted, Workspace workspace, Consumer<Entry> visitor) {
            this.wanted = wanted;
            this.workspace = workspace;
            this.visitor = visitor;
        }

        void visitKnownBelow(long end) {
            for (; reached < entries.size() && entries.get(reached).uid.value() < end; reached++) {
                Turns.next();
                if (wanted.contains(entries.get(reached).uid)) {
                    visit(entries.get(reached));
                }
            }
        }

        void visit(Entry entry) {
            hasRoom = hasRoom && taken < MailboxIndexes.MOST_OCTETS && workspace.tryTake(entry.octets());
            if (hasRoom) {
                taken += entry.octets();
                gathered.add(entry);
            } else {
                workspace.release(taken);
                taken = 0;
                gathered.clear();
            }
            visitor.accept(entry);
        }

        Optional<ThreadIndex> index() {
            UidSet.Builder visited = new UidSet.Builder();
            gathered.forEach(entry -> visited.add(entry.uid.value()));
            return hasRoom ? Optional.of(new ThreadIndex(salt, visited.build(), gathered, taken)) : Optional.empty();
        }
    }
}
