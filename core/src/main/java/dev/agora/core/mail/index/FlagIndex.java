package dev.agora.core.mail.index;

import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The flags of a mailbox's messages, in two octets a message. They hold for each message that has not changed after {@link #asOf}. Immutable. */
public final class FlagIndex {
    static final FlagIndex EMPTY = new Builder(0).build(Position.NONE);

    /** For all different lists of flags together. A message whose list finds no room is left out. */
    private static final int MOST_LIST_OCTETS = 128 * 1024;

    /** What a list takes beside its letters. So there are fewer lists than a {@code char} counts. */
    private static final int LIST_OCTETS = 100;

    private final Position asOf;
    private final UidSet uids;
    private final List<String> lists;

    /** For each message in the order of the UIDs, the place of its list. */
    private final char[] places;

    private final int listOctets;

    private FlagIndex(Builder built, Position asOf) {
        this.asOf = asOf;
        this.uids = built.uids.build();
        this.lists = List.copyOf(built.lists.keySet());
        this.places = built.places;
        this.listOctets = built.listOctets;
    }

    /** The account's position before the flags were read. */
    public Position asOf() {
        return asOf;
    }

    /** The messages whose flags it has. */
    public UidSet uids() {
        return uids;
    }

    /** The flags of one of its messages, parted by blanks. */
    public String flags(Uid uid) {
        return lists.get(places[uids.numberOf(uid) - 1]);
    }

    /** The memory that it takes. */
    public long octets() {
        return (long) Character.BYTES * places.length + uids.octets() + listOctets;
    }

    /** Makes one index. Confined to one command. */
    public static final class Builder {
        private final UidSet.Builder uids = new UidSet.Builder();
        private final Map<String, Character> lists = new LinkedHashMap<>();
        private final char[] places;
        private int size;
        private int listOctets;

        /** For at most so many messages. */
        public Builder(int messages) {
            this.places = new char[messages];
        }

        /** Adds the message with the next higher UID, and its flags parted by blanks. */
        public void add(Uid uid, String flags) {
            Character place = lists.get(flags);
            if (place == null) {
                if (listOctets + LIST_OCTETS + flags.length() > MOST_LIST_OCTETS) {
                    return;
                }
                listOctets += LIST_OCTETS + flags.length();
                place = (char) lists.size();
                lists.put(flags, place);
            }
            uids.add(uid.value());
            places[size++] = place;
        }

        /** The index of flags that were read at or after a position of their account. */
        public FlagIndex build(Position asOf) {
            return new FlagIndex(this, asOf);
        }
    }
}
