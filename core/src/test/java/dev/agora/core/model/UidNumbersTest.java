package dev.agora.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table gives the numbers that counting gives. */
class UidNumbersTest {
    private static final int RANGE = 5_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 63_000, Integer.MAX_VALUE - RANGE / 2, Uid.MAX - RANGE + 1})
    void numbersAMailboxWithGaps(long first) {
        Random random = new Random(first);
        UidSet all = UidSet.of(LongStream.range(first, first + RANGE)
                .filter(_ -> random.nextInt(5) > 0)
                .toArray());

        ToIntFunction<Uid> numbers = UidNumbers.of(all, RANGE);

        assertThat(LongStream.range(first, first + RANGE).mapToObj(Uid::new))
                .allMatch(uid -> numbers.applyAsInt(uid) == all.numberOf(uid));
    }
}
