package dev.agora.core.model;

import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.RoaringBitmapWriter;

/**
 * UIDs in ascending order, compressed: a million of them in a row take some bytes, a million at random 125 KB. Where they are all that a client
 * numbers, it also maps UIDs to message numbers, which begin at 1. Immutable; safe for all threads.
 */
public final class UidSet {
    /** No UID. */
    public static final UidSet EMPTY = new UidSet(new RoaringBitmap());

    private final RoaringBitmap uids;

    private UidSet(RoaringBitmap uids) {
        this.uids = uids;
    }

    /** The set of these UIDs. */
    public static UidSet of(long... uids) {
        Builder builder = new Builder();
        LongStream.of(uids).sorted().forEach(builder::add);
        return builder.build();
    }

    /** The UIDs from {@code first} to {@code last}, both included; none when {@code last} is smaller. */
    public static UidSet range(long first, long last) {
        return first > last ? EMPTY : new UidSet(RoaringBitmap.bitmapOfRange(first, last + 1));
    }

    /** Reads what {@link #toString} writes, such as {@code 1:5,9}. @throws IllegalArgumentException for other text */
    public static UidSet parse(String text) {
        Builder uids = new Builder();
        for (String run : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            String[] ends = run.split(":", 2);
            uids.add(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }
        return uids.build();
    }

    /** Number of UIDs. */
    public int size() {
        return uids.getCardinality();
    }

    /** How many octets of memory it takes, nearly. */
    public int octets() {
        return uids.getSizeInBytes();
    }

    /** Whether there is none. */
    public boolean isEmpty() {
        return uids.isEmpty();
    }

    /** Whether it holds a UID. */
    public boolean contains(Uid uid) {
        return uids.contains((int) uid.value());
    }

    /** The smallest; 0 when there is none. */
    public long first() {
        return uids.isEmpty() ? 0 : uids.first() & Uid.MAX;
    }

    /** The largest; 0 when there is none. */
    public long last() {
        return uids.isEmpty() ? 0 : uids.last() & Uid.MAX;
    }

    /** The smallest from {@code least} on; 0 when there is none. */
    public long next(long least) {
        return least > Uid.MAX ? 0 : Math.max(0, uids.nextValue((int) least));
    }

    /** The message number of a UID; 0 when it has none. */
    public int numberOf(Uid uid) {
        int raw = (int) uid.value();
        return uids.contains(raw) ? uids.rank(raw) : 0;
    }

    /** The UID with a message number from 1 to {@link #size}. */
    public Uid at(int number) {
        return new Uid(uids.select(number - 1) & Uid.MAX);
    }

    /** Those that the other set holds too. */
    public UidSet and(UidSet other) {
        return new UidSet(RoaringBitmap.and(uids, other.uids));
    }

    /** Those of either set. */
    public UidSet or(UidSet other) {
        return new UidSet(RoaringBitmap.or(uids, other.uids));
    }

    /** Those that the other set does not hold. */
    public UidSet without(UidSet other) {
        return new UidSet(RoaringBitmap.andNot(uids, other.uids));
    }

    /** Those from {@code first} to {@code last}, both included. */
    public UidSet within(long first, long last) {
        long end = Math.min(last, last()); // The library looks for each 65,536 numbers of the range, used or not.
        return first > end ? EMPTY : new UidSet(uids.selectRange(first, end + 1));
    }

    /** The smallest ones, at most {@code most}. */
    public UidSet first(int most) {
        return size() <= most ? this : new UidSet(uids.limit(most));
    }

    /** The largest ones, at most {@code most}, which is 1 or more. */
    public UidSet last(int most) {
        return size() <= most ? this : within(at(size() - most + 1).value(), Uid.MAX);
    }

    /** The UIDs, ascending. */
    public PrimitiveIterator.OfLong iterator() {
        return unsigned(uids.getIntIterator());
    }

    /** The UIDs, descending. */
    public PrimitiveIterator.OfLong descending() {
        return unsigned(uids.getReverseIntIterator());
    }

    private static PrimitiveIterator.OfLong unsigned(IntIterator raw) {
        return new PrimitiveIterator.OfLong() {
            @Override
            public boolean hasNext() {
                return raw.hasNext();
            }

            @Override
            public long nextLong() {
                return raw.next() & Uid.MAX;
            }
        };
    }

    /** All UIDs as objects, ascending: for small sets. */
    public List<Uid> toList() {
        return uids.stream().mapToObj(raw -> new Uid(raw & Uid.MAX)).toList();
    }

    /** Visits the runs of neighbours, ascending. */
    public void forEachRun(RunVisitor visitor) {
        long begin = uids.nextValue(0);
        while (begin >= 0) {
            long end = uids.nextAbsentValue((int) begin);
            long last = end < 0 || end > Uid.MAX ? Uid.MAX : end - 1;
            visitor.run(begin, last);
            begin = last == Uid.MAX ? -1 : uids.nextValue((int) (last + 1));
        }
    }

    /** Takes neighbours from {@code first} to {@code last}, both included. */
    @FunctionalInterface
    public interface RunVisitor {
        /** Takes one run. */
        void run(long first, long last);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UidSet set && uids.equals(set.uids);
    }

    @Override
    public int hashCode() {
        return uids.hashCode();
    }

    /** As IMAP writes a set, {@code 1:3,7} (RFC 9051 §9 sequence-set); empty text for none. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        forEachRun((first, last) ->
                text.append(text.isEmpty() ? "" : ",").append(first).append(first == last ? "" : ":" + last));
        return text.toString();
    }

    /** Gathers UIDs. Confined to its user. */
    public static final class Builder {
        private final RoaringBitmapWriter<RoaringBitmap> writer =
                RoaringBitmapWriter.writer().runCompress(true).get();

        /** Apart from the writer, which corrupts its set when ranges and single UIDs come out of order. */
        private final RoaringBitmap ranges = new RoaringBitmap();

        /** Adds a UID; quickest in ascending order. */
        public Builder add(long uid) {
            writer.add((int) uid);
            return this;
        }

        /** Adds neighbours, both ends included. */
        public Builder add(long first, long last) {
            ranges.add(first, last + 1);
            return this;
        }

        /** The set of what was added. */
        public UidSet build() {
            RoaringBitmap uids = writer.get();
            uids.or(ranges);
            return uids.isEmpty() ? EMPTY : new UidSet(uids);
        }
    }
}
