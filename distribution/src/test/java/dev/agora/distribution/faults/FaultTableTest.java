package dev.agora.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the rows of FAULTS.md say. */
class FaultTableTest {
    private static final LocalDate DAY = LocalDate.of(2026, 12, 17);

    @Test
    void showsCountsAndPercentilesOfAllRuns() {
        List<Outcome> runs = IntStream.rangeClosed(1, 100)
                .mapToObj(second -> outcome(Optional.of(Duration.ofSeconds(second)), Set.of()))
                .toList();

        assertThat(FaultTable.row(runs, DAY))
                .isEqualTo(
                        "| cut | 100 | 100 | 1,000 | 0 | 0 | 0 | 0 | 51.00 / 100.00 | 1.00 / 1.00 | a \\| b | 2026-12-17 |");
    }

    @Test
    void countsARunThatNeverRecoveredAsTheLongest() {
        List<Outcome> runs = List.of(
                outcome(Optional.empty(), Set.of("<lost>")), outcome(Optional.of(Duration.ofSeconds(2)), Set.of()));

        assertThat(FaultTable.row(runs, DAY)).startsWith("| cut | 2 | 1 | 20 | 1 | 0 | 0 | 0 | never / never |");
    }

    private static Outcome outcome(Optional<Duration> first, Set<String> lost) {
        Audit audit = new Audit(lost, Set.of(), Set.of(), Set.of(), List.of());
        return new Outcome(
                "cut", 1, 10, audit, List.of(), 0, first, Optional.of(Duration.ofSeconds(1)), "a | b", "", List.of());
    }

    @Test
    void addsARowBelowTheEarlierOnesOfItsKind(@TempDir Path folder) throws Exception {
        Path document = folder.resolve("FAULTS.md");
        Files.writeString(document, "# Title\n\n" + DownOnAll.HEAD + "\n\nThe end.\n");
        String earlier = FaultTable.row("serf", List.of(Duration.ofSeconds(9)), DAY);
        String other = FaultTable.row("agora", List.of(Duration.ofSeconds(7)), DAY);
        String later = FaultTable.row("serf", List.of(Duration.ofSeconds(5)), DAY);

        for (String row : List.of(earlier, other, later)) {
            FaultTable.record(document, DownOnAll.HEAD, row);
        }

        assertThat(document)
                .hasContent(String.join("\n", "# Title", "", DownOnAll.HEAD, earlier, later, other, "", "The end."));
    }
}
