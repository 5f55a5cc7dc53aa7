package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A socket that any user of the machine may call. */
class LocalSocketTest {
    private static final int REFUSED = 100;

    @Test
    void logsFewOfTheConnectionsThatItRefuses(@TempDir Path folder) throws IOException {
        Path place = folder.resolve("s");
        try (LogLines log = new LogLines(LocalSocket.class.getName());
                LocalSocket _ = LocalSocket.listen(place, "rw-rw-rw-", 0, _ -> {})) {
            for (int count = 0; count < REFUSED; count++) {
                try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(place))) {
                    assertThat(client.read(ByteBuffer.allocate(1))).isEqualTo(-1);
                }
            }

            assertThat(log.with("WARN", "refused")).hasSizeBetween(1, REFUSED / 10);
        }
    }

    @Test
    void comesBackWhenItsFileIsRemoved(@TempDir Path folder) throws IOException {
        Path place = folder.resolve("s");
        try (LocalSocket _ = LocalSocket.listen(place, "rw-------", 1, _ -> {})) {
            Files.delete(place);

            await().atMost(Duration.ofSeconds(60)).until(() -> LocalSocket.answers(place));
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> PosixFilePermissions.toString(Files.getPosixFilePermissions(place)),
                            "rw-------"::equals);
        }
        assertThat(place).doesNotExist();
    }

    @Test
    void namesItsLossUntilItsFolderIsBack(@TempDir Path home) throws IOException {
        Path folder = Files.createDirectory(home.resolve("run"));
        try (LocalSocket socket = LocalSocket.listen(folder.resolve("s"), "rw-------", 1, _ -> {})) {
            Files.move(folder, home.resolve("away"));
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> socket.trouble().orElse("").contains(folder.toString()));

            Files.createDirectory(folder);
            await().atMost(Duration.ofSeconds(60)).until(() -> socket.trouble().isEmpty());
        }
    }

    @Test
    void leavesTheSocketOfItsSuccessorAlone(@TempDir Path folder) throws IOException {
        Path place = folder.resolve("s");
        LocalSocket first = LocalSocket.listen(place, "rw-------", 1, _ -> {});
        Files.delete(place);

        try (LocalSocket _ = LocalSocket.listen(place, "rw-------", 1, _ -> {})) {
            first.close();

            assertThat(LocalSocket.answers(place)).isTrue();
        }
    }
}
