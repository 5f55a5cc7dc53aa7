package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.tck.LogLines;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** Many connections that end at once. */
final class ClosingLogTest {
    @Test
    void logsEachReasonOnceWhateverItsDetails() {
        try (LogLines log = new LogLines(ClosingLog.class.getName())) {
            for (int id = 1; id <= 100; id++) {
                ClosingLog.closed(id, InetAddress.ofLiteral("192.0.2.1"), "Too warm: " + id + " degrees");
                ClosingLog.closed(id, InetAddress.ofLiteral("192.0.2.1"), "Too dark");
            }

            assertThat(log.with("192.0.2.1", "Too warm: 1 degrees")).hasSize(1);
            assertThat(log.with("192.0.2.1")).hasSize(2);
        }
    }
}
