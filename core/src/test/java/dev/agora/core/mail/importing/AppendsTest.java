package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Append.Arrival;
import dev.agora.core.store.command.NewMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import that stands still, as when its command is suspended, between the upload of a message and its entry. */
class AppendsTest {
    private static final String ANN = "ann@example.org";

    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    private Path home = Path.of("");

    private SingleNodeMail node;
    private AccountId ann;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(home.resolve("node"));
        node.write(new Command.CreateAccount(ANN, "hash"));
        ann = node.store.read(reads -> reads.account(ANN)).orElseThrow().id();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void namesNoLargeMessageThatMayHaveBeenSweptMeanwhile() throws IOException {
        Path file = Files.writeString(home.resolve("large"), "Subject: large\r\n\r\n" + "x".repeat(100_000));
        BlobId digest = BlobFiles.digest(file);
        NewMessage large = node.bodies.takeFile(file, digest, false).orElseThrow();

        assertThatIOException().isThrownBy(() -> storeAfterAnHour(large)).withMessageContaining("run it again");

        assertThat(node.store.read(reads -> reads.largeBlob(digest)).isPresent())
                .isFalse();
    }

    @Test
    void storesASmallOneAllTheSame() throws IOException {
        Path file = Files.writeString(home.resolve("small"), "Subject: small\r\n\r\nx");
        BlobId digest = BlobFiles.digest(file);

        storeAfterAnHour(Bodies.take(digest, Files.readAllBytes(file)));

        assertThat(node.store.<Boolean>read(reads -> reads.isUsed(digest))).isTrue();
    }

    private void storeAfterAnHour(NewMessage message) throws IOException {
        var inbox = node.store.read(reads -> reads.mailboxes(ann)).getFirst().id();
        var target = new MessageImport.Target(node.store, node.writer, node.bodies, Optional::empty);
        try (Appends appends = new Appends(target, Progress.NONE, nanos::get)) {
            appends.add(new Appends.Place(ann, List.of(inbox)), new Late(message, nanos));
            appends.finish();
        }
    }

    private record Late(NewMessage message, AtomicLong nanos) implements Appends.Message {
        @Override
        public long octets() {
            return 1;
        }

        @Override
        public Optional<Arrival> arrival() {
            nanos.addAndGet(Duration.ofHours(1).toNanos());
            return Optional.of(new Arrival(message, List.of(), Instant.EPOCH));
        }

        @Override
        public String source() {
            return "a test";
        }

        @Override
        public void close() {}
    }
}
