package dev.agora.core.store.command;

import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.row.StoreFormatException;
import java.util.ArrayList;
import java.util.List;

/** Run-length encoding of a set of UIDs: the lengths of gaps and of runs alternate. Pure. */
final class UidRuns {
    private UidRuns() {}

    static List<Integer> of(UidSet uids) {
        List<Integer> numbers = new ArrayList<>();
        long[] reached = {0};
        uids.forEachRun((first, last) -> {
            numbers.add((int) (first - reached[0] - 1));
            numbers.add((int) (last - first + 1));
            reached[0] = last;
        });
        return numbers;
    }

    /** Reads a set. @throws StoreFormatException when it goes beyond the last UID */
    static UidSet read(List<Integer> numbers) {
        UidSet.Builder uids = new UidSet.Builder();
        long reached = 0;
        for (int index = 0; index + 1 < numbers.size(); index += 2) {
            long first = reached + (numbers.get(index) & Uid.MAX) + 1;
            reached = first + (numbers.get(index + 1) & Uid.MAX) - 1;
            if (reached > Uid.MAX) {
                throw new StoreFormatException("a set of UIDs goes up to " + reached
                        + ": the record is damaged, rebuild this node's data directory from the other nodes");
            }
            if (reached >= first) {
                uids.add(first, reached);
            }
        }
        return uids.build();
    }
}
