package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.Sha256;
import dev.agora.core.store.blob.BlobFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What sender and operator learn when the file of a large message cannot be written. */
class UnwritableBlobsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final byte[] LARGE = new byte[200_000];

    @TempDir
    private Path data = Path.of("");

    private SingleNodeMail node;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(data);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Bodies.Kept keep() {
        try (Spool spool = node.spool(LARGE)) {
            return node.bodies.keep(spool);
        }
    }

    /** A file stands in the folder's place, for rights do not hold root back. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void namesTheFolderToTheOperatorAloneUntilItIsMended(boolean isTemporary) throws IOException {
        Path own = BlobFiles.relativePath(BlobId.of(Sha256.of(LARGE))).subpath(0, 2);
        Path folder = data.resolve(isTemporary ? Path.of("blobs/tmp") : own);
        Files.deleteIfExists(folder);
        Files.createFile(folder);

        assertThat(keep())
                .isInstanceOfSatisfying(
                        Bodies.Kept.Failed.class,
                        failed ->
                                assertThat(failed.text()).contains("try again").doesNotContain(data.toString()));
        await().atMost(PATIENCE).until(() -> node.blobs.trouble().isPresent());
        assertThat(node.blobs.trouble().orElseThrow()).contains("large messages are deferred", folder.toString());

        Files.delete(folder);

        await().atMost(PATIENCE).until(() -> node.blobs.trouble().isEmpty());
        assertThat(keep()).isInstanceOf(Bodies.Kept.As.class);
    }

    @Test
    void makesTheTemporaryFolderAgain() throws IOException {
        Files.delete(data.resolve("blobs/tmp"));

        assertThat(keep()).isInstanceOf(Bodies.Kept.Failed.class);

        await().atMost(PATIENCE).until(() -> keep() instanceof Bodies.Kept.As);
    }
}
