package dev.agora.core.mail.index;

import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Workspace;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Messages of a mailbox in the order of some sort keys, in four octets a message. The keys of a message never change, so they are not kept: a new message finds
 * its place among {@code n} others by the keys of {@code 2√n} of them. Immutable.
 */
public final class SortIndex {
    static final SortIndex EMPTY = new SortIndex(new int[0], UidSet.EMPTY);

    /** New messages are placed while they are fewer than one in so many, and fall into half of the blocks at most. That takes less memory than to sort anew. */
    private static final int FEW_PART = 8;

    /** UIDs, unsigned. */
    private final int[] order;

    private final UidSet uids;

    /** Reads the keys of messages. */
    @FunctionalInterface
    public interface Sorter {
        /** Their UIDs in the order of the keys, unsigned, in a new array; without those that could not be read. */
        int[] sort(UidSet uids);
    }

    private SortIndex(int[] order, UidSet uids) {
        this.order = order;
        this.uids = uids;
    }

    /** Sorts messages by reading all of them. */
    static SortIndex of(UidSet wanted, Sorter sorter) {
        int[] order = sorter.sort(wanted);
        return new SortIndex(order, order.length == wanted.size() ? wanted : set(IntStream.of(order)));
    }

    /** The order of {@code wanted}, found with as few reads as this index allows. @throws NoRoomException when the workspace is full */
    SortIndex update(UidSet wanted, Sorter sorter, Workspace workspace) {
        UidSet added = wanted.without(uids);
        int staying = wanted.size() - added.size();
        int blockSize = (int) Math.sqrt(staying);
        if (added.size() >= staying / FEW_PART) {
            return of(wanted, sorter);
        }
        long before = workspace.used();
        workspace.take(2L * Integer.BYTES * wanted.size());
        int[] known = staying == order.length
                ? order
                : IntStream.of(order).filter(uid -> has(wanted, uid)).toArray();
        Optional<int[]> all = added.isEmpty() ? Optional.of(known) : new Blocks(known, blockSize).with(added, sorter);
        if (all.isEmpty()) {
            workspace.release(workspace.used() - before);
            return of(wanted, sorter);
        }
        return new SortIndex(all.get(), wanted);
    }

    /** The UIDs in their order. */
    public LongStream uids() {
        return IntStream.of(order).mapToLong(Integer::toUnsignedLong);
    }

    UidSet messages() {
        return uids;
    }

    long octets() {
        return (long) Integer.BYTES * order.length + uids.octets();
    }

    private static boolean has(UidSet uids, int uid) {
        return uids.contains(new Uid(Integer.toUnsignedLong(uid)));
    }

    private static UidSet set(IntStream uids) {
        UidSet.Builder set = new UidSet.Builder();
        uids.mapToLong(Integer::toUnsignedLong).forEach(set::add);
        return set.build();
    }

    /** A known order, cut into blocks of one size. New messages are sorted among the first message of each block, and then among all of the blocks that they fell into. */
    private record Blocks(int[] known, int size) {
        /** The order with new messages; empty when they fall into too many blocks, or a message could not be read. */
        Optional<int[]> with(UidSet added, Sorter sorter) {
            int[] gains = new int[Math.ceilDiv(known.length, size)];
            UidSet borders = added.or(set(IntStream.range(1, gains.length).map(block -> known[block * size])));
            int[] coarse = sorter.sort(borders);
            int reached = 0;
            for (int uid : coarse) {
                if (has(added, uid)) {
                    gains[reached]++;
                } else {
                    reached++;
                }
            }
            UidSet neighbours = added.or(set(IntStream.range(0, gains.length)
                    .filter(block -> gains[block] > 0)
                    .flatMap(block -> Arrays.stream(known, block * size, block * size + length(block)))));
            if (neighbours.size() > known.length / 2) {
                return Optional.empty();
            }
            int[] fine = sorter.sort(neighbours);
            boolean isWhole = coarse.length == borders.size() && fine.length == neighbours.size();
            return isWhole ? Optional.of(splice(gains, fine)) : Optional.empty();
        }

        /** Puts {@code sorted} in the place of the blocks that gain messages. */
        private int[] splice(int[] gains, int[] sorted) {
            IntBuffer all =
                    IntBuffer.allocate(known.length + IntStream.of(gains).sum());
            int taken = 0;
            for (int block = 0; block < gains.length; block++) {
                if (gains[block] == 0) {
                    all.put(known, block * size, length(block));
                } else {
                    all.put(sorted, taken, length(block) + gains[block]);
                    taken += length(block) + gains[block];
                }
            }
            return all.array();
        }

        private int length(int block) {
            return Math.min(size, known.length - block * size);
        }
    }
}
