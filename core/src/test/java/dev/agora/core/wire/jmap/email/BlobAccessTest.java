package dev.agora.core.wire.jmap.email;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Results;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parts of a blob whose structure is not stored. */
final class BlobAccessTest {
    @Test
    void takesAMessageApartOnceForAllItsParts(@TempDir Path folder) {
        AccountId anna = new AccountId(1);
        String message = "Content-Type: multipart/mixed; boundary=b\r\n\r\n" + "--b\r\n\r\nx\r\n".repeat(900)
                + "--b\r\nContent-Type: message/rfc822\r\n\r\nSubject: s\r\n\r\ninner\r\n--b--\r\n";
        List<PartStructure> parsed = new ArrayList<>();
        try (SingleNodeMail node = new SingleNodeMail(folder);
                Spool spool = node.spool(message.getBytes(StandardCharsets.US_ASCII))) {
            node.write(new Command.CreateAccount("anna@example.org", "hash"));
            String id = BlobAccess.idOf(Results.require(node.objects.upload(anna, spool)));
            BlobAccess blobs = new BlobAccess(node.objects, bytes -> {
                parsed.add(MimePart.of(bytes).structure());
                return parsed.getLast();
            });

            List<String> parts = Stream.of("_2", "_3", "_902_1", "_902_1")
                    .map(part -> blobs.open(anna, id + part).orElseThrow().toString())
                    .toList();

            assertThat(parts).containsExactly("x", "x", "inner", "inner");
            assertThat(parsed).hasSize(2);
        }
    }

    /** A mapped file takes its room on the disk also when it is deleted. */
    @ParameterizedTest
    @CsvSource({"7bit, 0", "base64, 1"})
    void keepsAtMostOneFileForAllPartsOfAnEnclosedMessage(String encoding, int files, @TempDir Path folder)
            throws IOException {
        String inner = "Content-Type: multipart/mixed; boundary=b\r\n\r\n"
                + ("--b\r\n\r\n" + "x".repeat(10_000) + "\r\n").repeat(20) + "--b--\r\n";
        String message = "Content-Type: application/octet-stream\r\nContent-Transfer-Encoding: " + encoding + "\r\n\r\n"
                + (files == 0
                        ? inner
                        : Base64.getMimeEncoder().encodeToString(inner.getBytes(StandardCharsets.US_ASCII)));
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.write(new Command.CreateAccount("anna@example.org", "hash"));
            BlobAccess blobs = new BlobAccess(node.objects);
            IntStream.range(0, 10).forEach(copy -> node.deliverWhole("anna+" + copy + "@example.org", message));
            List<String> ofDeliveries = deletedButMapped(folder);
            List<Slice> parts = new ArrayList<>();
            for (int email = 1; email <= 10; email++) {
                parts.add(blobs.open(new AccountId(1), "r" + email + "_1_2").orElseThrow());
                parts.add(blobs.open(new AccountId(1), "r" + email + "_1_21").orElseThrow());
            }

            assertThat(deletedButMapped(folder))
                    .filteredOn(line -> !ofDeliveries.contains(line))
                    .hasSize(files);
            assertThat(parts).allMatch(part -> part.toString().equals("x".repeat(10_000)));
        }
    }

    @Test
    void holdsNoMoreOfAnEncodedPartThanADraftCounts(@TempDir Path folder) {
        String message =
                "Content-Transfer-Encoding: quoted-printable\r\n\r\n" + "=\r\n".repeat(Spool.MOST_IN_MEMORY / 2) + "x";
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            Slice part = open(node, message, Stream.of("_1")).getFirst();

            assertThat(part).hasToString("x");
            assertThat(part.isInMemory()).isFalse();
        }
    }

    private static List<String> deletedButMapped(Path folder) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(line -> line.contains(folder.toString()) && line.endsWith("(deleted)"))
                .toList();
    }

    private static List<Slice> open(SingleNodeMail node, String message, Stream<String> parts) {
        AccountId anna = new AccountId(1);
        node.write(new Command.CreateAccount("anna@example.org", "hash"));
        try (Spool spool = node.spool(message.getBytes(StandardCharsets.US_ASCII))) {
            String id = BlobAccess.idOf(Results.require(node.objects.upload(anna, spool)));
            BlobAccess blobs = new BlobAccess(node.objects);
            return parts.map(part -> blobs.open(anna, id + part).orElseThrow()).toList();
        }
    }
}
