package dev.agora.core.wire.jmap.email;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.model.AccountId;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Results;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
