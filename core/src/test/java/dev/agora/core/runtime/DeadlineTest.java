package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Exchanges that end, fail, and never would end. */
final class DeadlineTest {
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void givesWhatCameOfAnExchange() throws IOException {
        IOException refused = new IOException("refused");

        assertThat(Deadline.within(LONG, () -> 201)).isEqualTo(201);
        assertThatIOException()
                .isThrownBy(() -> Deadline.within(LONG, () -> {
                    throw refused;
                }))
                .isSameAs(refused);
    }

    @Test
    void endsAWriteToAPeerThatReadsNothing() {
        assertThatIOException()
                .isThrownBy(() -> Deadline.within(Duration.ofMillis(50), DeadlineTest::writeForEver))
                .withMessageStartingWith("broken off");
    }

    @Test
    void endsTheExchangeOfACallerThatIsInterrupted() {
        Thread.currentThread().interrupt();

        assertThatIOException().isThrownBy(() -> Deadline.within(LONG, DeadlineTest::writeForEver));
        assertThat(Thread.interrupted()).isTrue();
    }

    private static int writeForEver() throws IOException {
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(deaf.getInetAddress(), deaf.getLocalPort())) {
            while (true) {
                socket.getOutputStream().write(new byte[64 * 1024]);
            }
        }
    }
}
