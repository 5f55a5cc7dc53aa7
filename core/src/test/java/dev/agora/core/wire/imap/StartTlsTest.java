package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.wire.net.TestTls;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** STARTTLS (RFC 9051 §6.2.1) over a real socket. */
final class StartTlsTest extends OneImapNode {
    @Override
    TlsContextSource tls() {
        return TestTls.server();
    }

    /** Else whoever sits between could put commands into the protected session. */
    @Test
    void dropsWhatCameInTheClearBehindTheCommand() throws IOException {
        try (Socket plain = connect()) {
            ask(plain, "a STARTTLS\r\ninjected NOOP", "a OK");
            readUntil(plain, "\r\n");

            try (Socket secured = TestTls.client(plain)) {
                assertThat(ask(secured, "b CAPABILITY", "b OK"))
                        .contains("IMAP4rev2")
                        .doesNotContain("injected", "STARTTLS");
            }
        }
    }
}
