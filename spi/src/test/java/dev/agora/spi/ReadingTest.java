package dev.agora.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a reading may be. */
class ReadingTest {
    @Test
    void refusesNamesThatNoMetricMayHave() {
        for (String name : List.of("", "Lag", "1st", "lag\"} 1\n", "x".repeat(49))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Reading.gauge(name, 0))
                    .withMessageContaining(name);
        }
    }

    @Test
    void letsOnlyAGaugeBeNegativeOrUnknown() {
        assertThat(Reading.gauge("lag", -1).value()).isNegative();
        assertThat(Reading.gauge("lag", Double.NaN).value()).isNaN();
        assertThatIllegalArgumentException().isThrownBy(() -> Reading.counter("sent", -1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Reading("sent", Reading.Kind.COUNTER, Double.NaN));
    }
}
