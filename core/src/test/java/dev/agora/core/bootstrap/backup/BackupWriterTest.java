package dev.agora.core.bootstrap.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a directory holds after a second backup. */
final class BackupWriterTest {
    @TempDir
    private Path home = Path.of("");

    @Test
    void messageThatTheClusterNoLongerHasLeavesTheBackup() throws IOException {
        Path first = backUp("the first large message");

        Path second = backUp("the second one");

        assertThat(first).doesNotExist();
        assertThat(second).hasContent("the second one");
        new BackupDirectory(home)
                .each((name, digest) -> assertThat(home.resolve(name)).exists());
    }

    /** A backup of one blob; returns its file. */
    private Path backUp(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String digest = HexFormat.of().formatHex(Sha256.of(bytes));
        String name = "blobs/" + digest.substring(0, 2) + "/" + digest.substring(2);
        try (BackupWriter writer = new BackupWriter(new BackupDirectory(home), Map.of("cluster", "any"))) {
            writer.write(new BackupWriter.Offer(name, bytes.length, 0), output -> output.write(bytes));
            writer.commit();
        }
        assertThat(home.resolve(name)).hasContent(text);
        return home.resolve(name);
    }
}
