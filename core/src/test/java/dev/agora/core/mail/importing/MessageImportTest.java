package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.Flags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages that come from files. */
final class MessageImportTest {
    private static final AccountId ANN = new AccountId(1);

    @Test
    void keepsTheDeletedFlagBesideTheMostKeywords(@TempDir Path home) throws IOException {
        Stream<String> keywords = IntStream.range(0, Flags.MAX_FLAGS).mapToObj(number -> "k" + number);
        List<String> flags = Stream.concat(keywords, Stream.of(Flags.DELETED)).toList();
        try (SingleNodeMail node = new SingleNodeMail(home)) {
            node.useLatestFormat();
            node.write(new Command.CreateAccount("ann@example.org", "hash"));

            try (MessageImport files = new MessageImport(node.importTarget(), ANN, Progress.NONE)) {
                byte[] message = "A: b\r\n".getBytes(StandardCharsets.US_ASCII);
                files.add(
                        List.of(node.inbox(ANN).id()),
                        new MessageImport.Incoming(node.spool(message), flags, Optional.empty(), "a file"));
                files.finish();
            }

            assertThat(node.inbox(ANN).deleted()).isOne();
        }
    }
}
