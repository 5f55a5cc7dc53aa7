package dev.agora.distribution.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes one quick attack, so that {@link AttackRun} stays in working order. Times are for the benchmark to judge. */
final class AttacksIT {
    @Test
    void aNodeOutlivesASearchForAVeryLongPhrase(@TempDir Path folder) throws Exception {
        AttackRun.Outcome outcome = AttackRun.make(Attack.named("long-phrase"), 2, folder);

        assertThat(outcome.figures()).contains("unsupportedFilter");
        assertThat(outcome.harms()).allMatch(harm -> harm.endsWith("took too long"));
    }
}
