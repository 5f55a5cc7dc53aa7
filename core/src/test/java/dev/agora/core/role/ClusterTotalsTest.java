package dev.agora.core.role;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.store.command.Command;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is counted of the cluster as a whole. */
class ClusterTotalsTest {
    @Test
    void countsAccountsAndTheirMail(@TempDir Path folder) throws Exception {
        try (TaskStore store = new TaskStore(folder)) {
            Task task = ClusterTotals.task(store.rows);
            assertThat(store.rows.read(ClusterTotals::last)).isEmpty();
            store.deliver();
            store.deliver();
            long octets = store.rows
                    .read(reads -> reads.account(TaskStore.ANN))
                    .orElseThrow()
                    .storage()
                    .octets();
            store.write(new Command.SetQuota("ann@example.org", octets));

            assertThat(store.run(task)).startsWith("2 accounts with 2 messages");
            assertThat(store.rows.read(ClusterTotals::last)).isEqualTo(Optional.of(new ClusterTotals(2, 2, octets, 1)));
        }
    }
}
