package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.Reason;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large mail for an account that one such message has filled. */
class FullMailboxTest {
    private static final String ANN = "ann@example.org";
    private static final int FIRST_OCTETS = 100_000;

    @TempDir
    private Path home = Path.of("");

    private SingleNodeMail node;

    @BeforeEach
    void fill() {
        node = new SingleNodeMail(home);
        node.write(new Command.CreateAccount(ANN, "hash"));
        node.write(new Command.SetQuota(ANN, 150_000));
        assertThat(deliver(FIRST_OCTETS)).isInstanceOf(WriteResult.Done.class);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private WriteResult<DeliveryService.Delivered> deliver(int octets) {
        var found = (DeliveryService.Resolution.Found) node.delivery.resolve(ANN);
        try (Spool spool =
                node.spool(Arrays.copyOf("Received: by mta\r\n\r\n".getBytes(StandardCharsets.US_ASCII), octets))) {
            return node.delivery.deliver("", List.of(found.recipient()), spool).getFirst();
        }
    }

    @Test
    void keepsNoFileOfRefusedMail() throws IOException {
        assertThat(deliver(FIRST_OCTETS + 1))
                .isEqualTo(new WriteResult.Refused<>(Reason.OVER_QUOTA, "the mailbox of " + ANN + " is full"));

        try (Stream<Path> files = Files.walk(home.resolve("blobs"))) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(1);
        }
    }

    @Test
    void acknowledgesARepeatOfTheFirstMessage() {
        assertThat(deliver(FIRST_OCTETS)).isInstanceOf(WriteResult.Done.class);
    }
}
