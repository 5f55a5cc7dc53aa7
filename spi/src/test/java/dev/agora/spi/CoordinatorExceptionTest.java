package dev.agora.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The message of a coordinator's failure. */
class CoordinatorExceptionTest {
    @Test
    @SuppressWarnings("NullAway") // A plug-in may pass on the null message of a library's exception.
    void givesItsCodeOnlyWhenThereIsNoMessage() {
        assertThat(CoordinatorException.config("NO_RIGHT", null)).hasMessage("NO_RIGHT");
        assertThat(CoordinatorException.config("NO_RIGHT", "grant it")).hasMessage("grant it");
    }
}
