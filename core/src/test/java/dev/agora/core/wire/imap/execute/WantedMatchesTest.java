package dev.agora.core.wire.imap.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.UidSet;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A search that ends early has the same first and last matches as one that reads all. */
class WantedMatchesTest {
    private static final int MESSAGES = 60;

    private final Random random = new Random(1);

    @Test
    void findsBothEndsWhateverTheIndexesKnew() {
        for (int round = 0; round < 2_000; round++) {
            UidSet matches = some();
            SearchScope scope = new SearchScope(matches.or(some()), matches.and(some()));
            int first = random.nextInt(8);
            int last = random.nextInt(8);
            WantedMatches wanted = new WantedMatches(first, last);

            for (UidSet next = wanted.next(scope, 3); !next.isEmpty(); next = wanted.next(scope, 3)) {
                scope = scope.afterReading(next, next.and(matches));
            }

            assertThat(scope.sure().first(first)).isEqualTo(matches.first(first));
            assertThat(scope.sure().toList().reversed().stream().limit(last))
                    .containsExactlyElementsOf(
                            matches.toList().reversed().stream().limit(last).toList());
        }
    }

    private UidSet some() {
        double share = random.nextDouble();
        return UidSet.of(LongStream.rangeClosed(1, MESSAGES)
                .filter(_ -> random.nextDouble() < share)
                .toArray());
    }
}
