package dev.agora.core.mail.index;

import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Turns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;

/** The flags of a mailbox's messages, in two octets a message, and their MODSEQs once a client has needed them. They hold for each message that has not changed since. Immutable. */
public final class FlagIndex {
    static final FlagIndex EMPTY = new FlagIndex(Position.NONE, UidSet.EMPTY, List.of(), new char[0], new long[0], 0);

    /** For all different lists of flags together. A message whose list finds no room is left out. */
    private static final int MOST_LIST_OCTETS = 128 * 1024;

    /** What a list takes beside its letters. So there are fewer lists than a {@code char} counts. */
    private static final int LIST_OCTETS = 100;

    /** The account's position before the flags were read. */
    private final Position asOf;

    private final UidSet uids;
    private final List<String> lists;

    /** For each message in the order of the UIDs, the place of its list. */
    private final char[] places;

    /** In the same order; empty when they are not kept. */
    private final long[] modSeqs;

    private final int listOctets;

    /** Reads a mailbox in the store. */
    public interface Reader {
        /** Those of {@code some} that changed after a position, and perhaps more. */
        UidSet changedAmong(UidSet some, Position since);

        /** Visits messages in ascending order of UID. */
        void flags(UidSet some, Visitor visitor);
    }

    /** Visits messages. */
    @FunctionalInterface
    public interface Visitor {
        /** Takes the flags of one, parted by blanks, and its MODSEQ, which may be 0 unless it was asked for. */
        void visit(Uid uid, String flags, long modSeq);
    }

    private FlagIndex(Position asOf, UidSet uids, List<String> lists, char[] places, long[] modSeqs, int listOctets) {
        this.asOf = asOf;
        this.uids = uids;
        this.lists = lists;
        this.places = places;
        this.modSeqs = modSeqs;
        this.listOctets = listOctets;
    }

    /** Whether flags that are parted by blanks include one, in letters of any size. */
    public static boolean has(String flags, String flag) {
        for (int from = 0, end; from < flags.length(); from = end + 1) {
            int blank = flags.indexOf(' ', from);
            end = blank < 0 ? flags.length() : blank;
            if (end - from == flag.length() && flags.regionMatches(true, from, flag, 0, flag.length())) {
                return true;
            }
        }
        return false;
    }

    UidSet messages() {
        return uids;
    }

    long octets() {
        return (long) Character.BYTES * places.length + (long) Long.BYTES * modSeqs.length + uids.octets() + listOctets;
    }

    boolean hasModSeqs() {
        return modSeqs.length > 0;
    }

    /** Visits the wanted messages, and returns their index. Reads only those that this one lacks or that changed. */
    FlagIndex visit(UidSet wanted, Position now, boolean withModSeqs, Reader reader, Visitor visitor) {
        UidSet indexed = withModSeqs && !hasModSeqs() ? UidSet.EMPTY : wanted.and(uids);
        UidSet unchanged = indexed.isEmpty() ? indexed : indexed.without(reader.changedAmong(indexed, asOf));
        Pass pass = new Pass(unchanged, wanted.size(), withModSeqs, visitor);
        reader.flags(wanted.without(unchanged), (uid, flags, modSeq) -> {
            pass.visitKnownBelow(uid.value());
            pass.visit(uid, flags, modSeq);
        });
        pass.visitKnownBelow(Long.MAX_VALUE);
        return pass.index(now);
    }

    /** One walk along the known messages, which gathers the next index. Confined to its command. */
    private final class Pass {
        private final UidSet unchanged;
        private final Visitor visitor;
        private final PrimitiveIterator.OfLong known = uids.iterator();
        private final UidSet.Builder gathered = new UidSet.Builder();
        private final Map<String, Character> gatheredLists = new LinkedHashMap<>();
        private final char[] gatheredPlaces;
        private final long[] gatheredModSeqs;
        private int size;
        private int taken;

        /** The first known message that the walk has not passed, and its place among them. */
        private long ahead = nextKnown();

        private int reached;

        Pass(UidSet unchanged, int messages, boolean withModSeqs, Visitor visitor) {
            this.unchanged = unchanged;
            this.visitor = visitor;
            this.gatheredPlaces = new char[messages];
            this.gatheredModSeqs = new long[withModSeqs ? messages : 0];
        }

        void visitKnownBelow(long end) {
            for (; ahead < end; ahead = nextKnown(), reached++) {
                Turns.next();
                Uid uid = new Uid(ahead);
                if (unchanged.contains(uid)) {
                    visit(uid, lists.get(places[reached]), hasModSeqs() ? modSeqs[reached] : 0);
                }
            }
        }

        void visit(Uid uid, String flags, long modSeq) {
            visitor.visit(uid, flags, modSeq);
            Character place = gatheredLists.get(flags);
            if (place == null) {
                if (taken + LIST_OCTETS + flags.length() > MOST_LIST_OCTETS) {
                    return;
                }
                taken += LIST_OCTETS + flags.length();
                place = (char) gatheredLists.size();
                gatheredLists.put(flags, place);
            }
            gathered.add(uid.value());
            if (gatheredModSeqs.length > 0) {
                gatheredModSeqs[size] = modSeq;
            }
            gatheredPlaces[size++] = place;
        }

        FlagIndex index(Position now) {
            return new FlagIndex(
                    now, gathered.build(), List.copyOf(gatheredLists.keySet()), gatheredPlaces, gatheredModSeqs, taken);
        }

        private long nextKnown() {
            return known.hasNext() ? known.nextLong() : Long.MAX_VALUE;
        }
    }
}
