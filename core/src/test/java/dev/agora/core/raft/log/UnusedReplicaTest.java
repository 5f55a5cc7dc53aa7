package dev.agora.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator is told who names the wrong directory for an import. */
class UnusedReplicaTest {
    @Test
    void namesTheCommandsForBackupsAndMailFiles(@TempDir Path folder) {
        assertThatIOException()
                .isThrownBy(() -> UnusedReplica.of(folder))
                .withMessageContainingAll(folder + " is no data directory", "agora restore", "--maildir");
    }

    @Test
    void refusesTheNodesOwnDirectoryAndLeavesItLocked(@TempDir Path folder) throws IOException {
        try (DataDirectory own = SecondNode.open(folder)) {
            assertThatIOException()
                    .isThrownBy(() -> UnusedReplica.of(own.path()))
                    .withMessageContaining("a node uses " + folder);

            Process second = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            SecondNode.class.getName(),
                            folder.toString())
                    .redirectErrorStream(true)
                    .start();

            assertThat(second.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("is in use by pid " + ProcessHandle.current().pid());
        }
    }

    /** Opens a data directory. Only another process can tell whether this one still has the lock. */
    public static final class SecondNode {
        private SecondNode() {}

        /** Takes the directory as its argument. */
        public static void main(String[] arguments) throws IOException {
            open(Path.of(arguments[0])).close();
        }

        static DataDirectory open(Path folder) throws IOException {
            return DataDirectory.open(folder, Optional.empty(), new NodeId(1), RandomSource.secure());
        }
    }
}
