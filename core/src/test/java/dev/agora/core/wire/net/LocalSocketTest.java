package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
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
}
