package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where portions end. */
class PortionsTest {
    @Test
    void largeItemsEndAPortionEarly() {
        List<List<String>> taken = new ArrayList<>();
        Portions<String> portions = new Portions<>(4, taken::add);

        for (String item : List.of("a", "bbb", "cccccc", "d", "e", "f", "g", "h")) {
            assertThat(portions.add(item, item.length())).isTrue();
        }
        assertThat(portions.flush()).isTrue();

        assertThat(taken)
                .containsExactly(List.of("a", "bbb"), List.of("cccccc"), List.of("d", "e", "f", "g"), List.of("h"));
    }
}
