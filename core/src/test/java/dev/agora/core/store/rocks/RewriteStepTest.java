package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The size of a step, in a store with a thousand files of 100 MiB. */
final class RewriteStepTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a gigabyte as a rule, 10, 100000, 10",
        "eight times a large index, 1000, 100000, 80",
        "half of a small room, 10, 610, 3",
        "one file at least, 10, 0, 1",
        "more than the index at least, 450, 0, 5",
        "no more than there is, 50000, 1000000, 1000"
    })
    void moves(String what, long indexMib, long roomMib, int files) {
        assertThat(RewriteStep.of(Collections.nCopies(1000, 100 * MIB), indexMib * MIB, roomMib * MIB))
                .as(what)
                .isEqualTo(new RewriteStep(files, (indexMib + 100L * files) * MIB));
    }
}
