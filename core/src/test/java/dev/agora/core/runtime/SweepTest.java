package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A sweep that is asked for again while it runs, and one that fails. */
class SweepTest {
    private static final List<String> ALL = List.of("a", "b", "c");

    private final Sweep<String> sweep = new Sweep<>();
    private final List<String> seen = new ArrayList<>();

    @Test
    void looksOnceMoreAtWhatItHasPassedHoweverOftenItIsAskedFor() {
        sweep.add(ALL);

        sweep.run(thing -> {
            seen.add(thing);
            for (int asked = 0; seen.size() == 2 && asked < 100; asked++) {
                sweep.add(ALL);
                sweep.run(_ -> seen.add("a second runner"));
            }
        });

        assertThat(seen).containsExactly("a", "b", "c", "a", "b");
    }

    @Test
    void goesOnBehindWhatHasFailed() {
        sweep.add(ALL);
        assertThatThrownBy(() -> sweep.run(thing -> {
                    if (thing.equals("b")) {
                        throw new IllegalStateException("away");
                    }
                }))
                .hasMessage("away");

        sweep.add(ALL);
        sweep.run(seen::add);

        assertThat(seen).containsExactly("c", "b", "a");
    }
}
