package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.DataId;
import dev.agora.core.node.replica.StoredRemovals;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.LogFormats;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removals on a real log and store. */
class StoredRemovalsIT {
    private static final Duration LONG = Duration.ofMinutes(2);

    @Test
    void remembersARemovalOnAnotherNodeAndAfterItsRestart(@TempDir Path home) throws Exception {
        DataId removed = RandomSource.secure().dataId();
        try (VersionedNodes nodes = new VersionedNodes(home, 2)) {
            nodes.start(1, LogFormats.CURRENT);
            nodes.start(2, LogFormats.CURRENT);
            await().atMost(LONG).until(nodes::isFormed);

            await().atMost(LONG).until(() -> {
                removals(nodes.node(1)).add(removed); // As the leader does each time it is asked.
                return removals(nodes.node(2)).contains(removed);
            });
            nodes.stop(2);
            StoredRemovals restarted = removals(nodes.start(2, LogFormats.CURRENT));

            assertThat(restarted.contains(removed)).isTrue();
            assertThat(restarted.contains(RandomSource.secure().dataId())).isFalse();
        }
    }

    private static StoredRemovals removals(VersionedNodes.Node node) {
        return new StoredRemovals(node.store(), node.writer());
    }
}
