package dev.agora.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Sets of UIDs beside the JDK's own sorted sets, up to the largest UID. */
class UidSetTest {
    private static final List<Long> UIDS = List.of(1L, 2L, 3L, 70_000L, 3_000_000_000L, Uid.MAX - 1, Uid.MAX);

    private static UidSet of(Iterable<Long> uids) {
        UidSet.Builder builder = new UidSet.Builder();
        uids.forEach(builder::add);
        return builder.build();
    }

    @Test
    void gathersRangesAndSingleUidsInAnyOrder() {
        UidSet set = new UidSet.Builder().add(70_010).add(1, 2).add(70_000).build();

        assertThat(set).isEqualTo(of(List.of(1L, 2L, 70_000L, 70_010L)));
    }

    @Test
    void numbersWhatASortedSetNumbers() {
        UidSet set = of(UIDS);

        assertThat(set.size()).isEqualTo(UIDS.size());
        assertThat(set.first()).isOne();
        assertThat(set.last()).isEqualTo(Uid.MAX);
        for (int number = 1; number <= UIDS.size(); number++) {
            Uid uid = new Uid(UIDS.get(number - 1));
            assertThat(set.at(number)).isEqualTo(uid);
            assertThat(set.numberOf(uid)).isEqualTo(number);
        }
        assertThat(set.numberOf(new Uid(4))).isZero();
        assertThat(set.toList()).extracting(Uid::value).isEqualTo(UIDS);
    }

    @Test
    void combinesAndCutsSets() {
        UidSet one = of(UIDS);
        UidSet other = UidSet.range(3, Uid.MAX - 1);

        assertThat(one.and(other)).isEqualTo(UidSet.of(3, 70_000, 3_000_000_000L, Uid.MAX - 1));
        assertThat(one.without(other)).isEqualTo(UidSet.of(1, 2, Uid.MAX));
        assertThat(one.without(other).or(one.and(other))).isEqualTo(one);
        assertThat(one.within(2, 70_000)).isEqualTo(UidSet.of(2, 3, 70_000));
        assertThat(one.first(2)).isEqualTo(UidSet.of(1, 2));
        assertThat(one.next(4)).isEqualTo(70_000);
        assertThat(UidSet.of(5).next(6)).isZero();
        assertThat(one.next(Uid.MAX + 1)).isZero();
        assertThat(UidSet.range(5, 4)).isEqualTo(UidSet.EMPTY);
    }

    /** A range to the largest UID is what most readers ask for; it must not cost what 65,536 containers do. */
    @Test
    void cutsWhereASortedSetCuts() {
        TreeSet<Long> sorted = new TreeSet<>(UIDS);
        List<Long> borders = List.of(0L, 1L, 4L, 65_536L, 70_000L, 70_001L, 3_000_000_000L, Uid.MAX - 1, Uid.MAX);

        for (long first : borders) {
            for (long last : borders) {
                assertThat(of(UIDS).within(first, last))
                        .as("%d to %d", first, last)
                        .isEqualTo(first > last ? UidSet.EMPTY : of(sorted.subSet(first, true, last, true)));
            }
        }
        assertThat(UidSet.EMPTY.within(1, Uid.MAX)).isEqualTo(UidSet.EMPTY);
    }

    @Test
    void writesRunsAsImapDoes() {
        assertThat(of(UIDS)).hasToString("1:3,70000,3000000000,4294967294:4294967295");
        assertThat(UidSet.EMPTY).hasToString("");
        assertThat(UidSet.range(1, Uid.MAX)).hasToString("1:4294967295");
    }

    @Test
    void takesUidsInAnyOrder() {
        assertThat(of(UIDS.reversed())).isEqualTo(of(new TreeSet<>(UIDS)));
    }
}
