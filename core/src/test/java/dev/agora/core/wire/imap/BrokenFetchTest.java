package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.Uid;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A client that fetches only unseen mail must get what an earlier, broken FETCH did not send. */
final class BrokenFetchTest extends OneImapNode {
    @Test
    void leavesMailUnseenThatItDidNotSend() throws IOException {
        node.write(new Command.SetQuota("anna", 0));
        node.fill(account, 1, _ -> "\r\n" + "x".repeat(60_000));
        try (Socket socket = connect()) {
            // 120 MB, far more than sockets hold.
            send(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\n" + "c COPY 1:* INBOX\r\n".repeat(11));
            ask(socket, "d FETCH 1:* BODY[]", "BODY[] {");

            assertThat(node.mail
                            .withFlag(account, node.inbox(account).id(), "\\Seen", 1, Uid.MAX)
                            .size())
                    .as("what stays marked if the node dies now")
                    .isLessThan(1_500);
        }

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(node.mail
                                .withFlag(account, node.inbox(account).id(), "\\Seen", 1, Uid.MAX)
                                .size())
                        .isLessThan(1_500));
    }
}
