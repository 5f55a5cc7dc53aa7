package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Arguments whose secrets came by the environment. */
class HiddenArgumentsTest {
    @Test
    void putsEachValueBackInItsPlace() {
        String[] shown = {"serve", "--cluster.key=***", "--encryption-key", "***", "--cluster.zone=***"};

        String[] restored = HiddenArguments.restore(
                shown, Map.of("AGORA_HIDDEN_2", "a=b ***", "AGORA_HIDDEN_4", "", "AGORA_HIDDEN_1", "of another start"));

        assertThat(restored)
                .containsExactly("serve", "--cluster.key=a=b ***", "--encryption-key", "", "--cluster.zone=***");
    }

    @Test
    void hidesThemAgainInAUsageError() {
        Map<String, String> variables = Map.of("AGORA_HIDDEN_2", "s3cr.t", "AGORA_HIDDEN_4", "n", "USER", "ann");

        assertThat(HiddenArguments.hide("Unknown options: '--password=s3cr.t', '--key', 'n', 'ann'", variables))
                .isEqualTo("Unknown options: '--password=***', '--key', '***', 'ann'");
    }
}
