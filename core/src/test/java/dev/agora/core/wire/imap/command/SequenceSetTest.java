package dev.agora.core.wire.imap.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.SequenceSet.Range;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sets of message numbers. */
class SequenceSetTest {
    @Test
    void buildsNoSetBeyondTheLastUid() {
        SequenceSet widest = SequenceSet.of(1, Uid.MAX);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(widest.ofUids(UidSet.of(3, 7))).isEqualTo(UidSet.of(3, 7));
        long before = threads.getCurrentThreadAllocatedBytes();

        var _ = widest.ofUids(UidSet.of(3, 7));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(500_000);
    }

    @Test
    void readsTheStarAsTheLargestNumber() {
        SequenceSet set = SequenceSet.of(9, SequenceSet.LARGEST);

        assertThat(set.resolve(7).containsResolved(7)).isTrue();
        assertThat(set.resolve(7).containsResolved(8)).isTrue();
        assertThat(set.resolve(7).containsResolved(6)).isFalse();
        assertThat(SequenceSet.all().resolve(3).containsResolved(1)).isTrue();
    }

    @Test
    void joinsRangesWhenResolved() {
        SequenceSet set = new SequenceSet(List.of(new Range(7, 5), new Range(1, 2), new Range(3, 3), new Range(6, 0)));

        assertThat(set.resolve(9)).hasToString("1:3,5:9");
        assertThat(set.resolve(9).containsResolved(4)).isFalse();
        assertThat(set.resolve(9).containsResolved(8)).isTrue();
        assertThat(set).hasToString("7:5,1:2,3,6:*");
    }

    @Test
    void findsMessagesByUidAndByNumber() {
        UidSet mailbox = UidSet.of(3, 4, 9, 20, 21);

        assertThat(new SequenceSet(List.of(new Range(4, 10), new Range(0, 0))).ofUids(mailbox))
                .hasToString("4,9,21");
        assertThat(new SequenceSet(List.of(new Range(4, 2), new Range(99, 7))).ofNumbers(mailbox))
                .hasToString("4,9,20");
        assertThat(SequenceSet.all().ofNumbers(UidSet.EMPTY)).isEqualTo(UidSet.EMPTY);
        assertThat(SequenceSet.all().ofUids(UidSet.EMPTY)).isEqualTo(UidSet.EMPTY);
    }
}
