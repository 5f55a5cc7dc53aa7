package dev.agora.core.mail.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Workspace;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An order that is brought up to date equals one that is made anew. */
class SortIndexTest {
    private UidSet unreadable = UidSet.EMPTY;
    private long reads;

    /** By a key that many messages share, then by UID. */
    private int[] sort(UidSet uids) {
        reads += uids.size();
        return uids.without(unreadable).toList().stream()
                .map(Uid::value)
                .sorted(Comparator.comparingLong(uid -> uid * 7919 % 211))
                .mapToInt(Long::intValue)
                .toArray();
    }

    private SortIndex update(SortIndex index, UidSet wanted) {
        long[] anew = SortIndex.of(wanted, this::sort).uids().toArray();
        reads = 0;
        try (Workspace workspace = new Workspace(Allowance.UNBOUNDED)) {
            SortIndex updated = index.update(wanted, this::sort, workspace);
            assertThat(updated.uids().toArray()).isEqualTo(anew);
            return updated;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, Integer.MAX_VALUE - 200, Uid.MAX - 399})
    void followsRandomArrivalsAndRemovals(long firstUid) {
        Random random = new Random(firstUid);
        SortIndex index = SortIndex.EMPTY;
        UidSet wanted = UidSet.EMPTY;

        for (int step = 0; step < 500; step++) {
            UidSet toggled = UidSet.of(
                    random.longs(random.nextInt(12), firstUid, firstUid + 400).toArray());
            wanted = wanted.or(toggled).without(wanted.and(toggled));
            index = update(index, wanted);
        }

        assertThat(index.uids()).hasSize(wanted.size());
    }

    @Test
    void readsNothingForRemovalsAndLittleForAnArrival() {
        SortIndex index = update(SortIndex.EMPTY, UidSet.range(1, 10_000));

        update(index, UidSet.range(5, 9_000));
        assertThat(reads).isZero();

        update(index, UidSet.range(1, 10_001));
        assertThat(reads).isEqualTo(201);
    }

    @Test
    void placesLaterWhatCouldNotBeRead() {
        SortIndex index = update(SortIndex.EMPTY, UidSet.range(1, 100));
        unreadable = UidSet.range(30, 101);
        index = update(index, UidSet.range(1, 102));

        unreadable = UidSet.EMPTY;

        assertThat(update(index, UidSet.range(1, 102)).uids()).hasSize(102);
    }

    @Test
    void readsLittleForManyArrivalsThatSortTogether() {
        SortIndex index = update(SortIndex.EMPTY, UidSet.range(1, 10_000));
        UidSet ofOneKey =
                UidSet.of(LongStream.range(100, 400).map(step -> step * 211).toArray());

        update(index, UidSet.range(1, 10_000).or(ofOneKey));

        assertThat(reads).isLessThan(1000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 49, 99, 1200})
    void takesNoMoreMemoryThanToSortAnew(int arrivals) {
        UidSet wanted = UidSet.range(1, 10_000 + arrivals);
        Workspace workspace = new Workspace(Allowance.UNBOUNDED);
        unreadable = UidSet.of(10_001);

        var _ = SortIndex.of(UidSet.range(1, 10_000), this::sort)
                .update(
                        wanted,
                        uids -> {
                            workspace.take(32L * uids.size());
                            assertThat(workspace.used()).isLessThanOrEqualTo(32L * wanted.size());
                            return sort(uids);
                        },
                        workspace);
    }
}
