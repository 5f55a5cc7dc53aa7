package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

        assertOneFile();
    }

    @Test
    void keepsNoFileOfWhatClientsCannotStore() throws IOException {
        AccountId ann =
                node.store.read(reads -> reads.account(ANN)).orElseThrow().id();
        MailboxId inbox = node.inbox(ann).id();

        try (Spool spool = node.spool(new byte[FIRST_OCTETS]);
                Spool grown = node.spool(new byte[2 * FIRST_OCTETS])) {
            var placing = new MailObjects.Placing(List.of(inbox), Set.of(), Instant.EPOCH, Optional.empty());
            List<WriteResult<?>> answers = List.of(
                    node.mail.append(ann, inbox, List.of(new MailService.NewMail(spool, Set.of(), Instant.EPOCH))),
                    node.mail.replace(
                            ann, inbox, new Uid(1), inbox, new MailService.NewMail(grown, Set.of(), Instant.EPOCH)),
                    node.objects.create(ann, spool, placing),
                    node.objects.upload(ann, spool));

            assertThat(answers).extracting("reason").containsOnly(Reason.OVER_QUOTA);
        }
        assertOneFile();
    }

    private void assertOneFile() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("blobs"))) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(1);
        }
    }

    @Test
    void acknowledgesARepeatOfTheFirstMessage() {
        assertThat(deliver(FIRST_OCTETS)).isInstanceOf(WriteResult.Done.class);
    }
}
