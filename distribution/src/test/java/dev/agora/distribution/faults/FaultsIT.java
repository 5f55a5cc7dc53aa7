package dev.agora.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * One cluster is struck by one fault after another under delivery; each time all nodes show each acknowledged mail exactly once. The whole matrix is
 * {@code benchmarks/run faults}. System property {@code agora.seed} repeats the choices of a run.
 */
class FaultsIT {
    private static final List<Fault> FAULTS =
            List.of(new NodeKilled(), new LeaderKilledOnRecord(), new DiskWiped(), NodeCut.briefly(), new PowerOff());

    @Test
    void keepsWhatItAcknowledgedThroughOneFaultAfterAnother(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        long seed = Long.getLong("agora.seed", new Random().nextInt(1, 1_000_000));
        try (Trial trial = Trial.open(FAULTS, folder, seed, false)) {
            for (Fault fault : FAULTS) {
                Outcome outcome = trial.run(fault, seed);

                String line = FaultTable.line(outcome);
                System.out.println("faults: " + line);
                assertThat(outcome.isKept())
                        .as(line + "; repeat with -Dagora.seed=" + seed)
                        .isTrue();
            }
        }
    }
}
