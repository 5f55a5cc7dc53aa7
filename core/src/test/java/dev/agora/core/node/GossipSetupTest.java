package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.load.ConfigLoader;
import dev.agora.core.config.load.LoadResult;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.Identity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The others believe a node's first words, before it has looked at its disk. */
final class GossipSetupTest {
    @ParameterizedTest
    @CsvSource({"voter, true", "read-only, true", "none, false"})
    void claimsNoFilesBeforeItHasLooked(String kind, boolean isFetching, @TempDir Path folder) {
        List<String> flags = List.of(
                "--cluster.replica=" + kind,
                "--cluster.seed-nodes=127.0.0.2",
                "--cluster.advertise-addr=127.0.0.1",
                "--cluster.key=abcdefgh12345678");
        var loaded = (LoadResult.Loaded) ConfigLoader.load(flags, Map.of(), folder, _ -> List.of());

        NodeMetadata first = GossipSetup.metadata(
                loaded.config().cluster(),
                Identity.empty(new NodeId(1), new DataId(1, 1)),
                new HostPort("127.0.0.1", 1));

        assertThat(first.isFetching()).isEqualTo(isFetching);
    }
}
