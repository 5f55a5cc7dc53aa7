package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search whose messages change while the index reads them. */
final class OvertakenSearchTest {
    private static final int MESSAGES = 200;

    @Test
    void findsMessagesThatWereFlaggedMeanwhile(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AccountId anna =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
            node.fill(anna, MESSAGES, number -> "Subject: " + number + "\r\n\r\nword");
            Command flagAll = new Command.ChangeMessages(
                    anna,
                    node.inbox(anna).id(),
                    UidSet.range(1, MESSAGES),
                    new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Seen"), Optional.empty()));
            MessageSource flagging = email -> {
                if (email.id().value() == 1) {
                    node.write(flagAll);
                }
                return Optional.of(MessageBytes.of("\r\nword".getBytes(StandardCharsets.US_ASCII)));
            };

            try (MailSearch search =
                    new MailSearch(folder.resolve("other"), node.store, flagging, Duration.ofHours(1))) {
                FoundEmails found = search.find(anna, new Words(Words.Field.BODY, "word"), Duration.ofMinutes(1))
                        .orElseThrow();

                assertThat(LongStream.rangeClosed(1, MESSAGES).filter(found)).hasSize(MESSAGES);
            }
        }
    }
}
