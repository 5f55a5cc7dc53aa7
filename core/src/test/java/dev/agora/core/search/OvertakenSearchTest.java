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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search whose messages change while the index reads them, or that another search passes. */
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

    @Test
    void readsAnotherAccountAfterOneSlowMessage(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.write(new Command.CreateAccount("anna", "hash"));
            node.write(new Command.CreateAccount("bert", "hash"));
            node.fill(new AccountId(1), 3, number -> "Subject: " + number + "\r\n\r\nword");
            node.fill(new AccountId(2), 1, _ -> "\r\nword");
            Words word = new Words(Words.Field.BODY, "word");
            List<Long> read = new CopyOnWriteArrayList<>();
            AtomicReference<Runnable> duringFirst = new AtomicReference<>(() -> {});
            MessageSource slow = email -> {
                read.add(email.id().value());
                duringFirst.getAndSet(() -> {}).run();
                return node.bodies.readIntact(email);
            };

            try (MailSearch search = new MailSearch(folder.resolve("other"), node.store, slow, Duration.ofHours(1))) {
                // Bert's search waits on the lane itself, so the first message takes its whole timeout.
                duringFirst.set(() -> search.find(new AccountId(2), word, Duration.ofMillis(200)));
                FoundEmails found = search.find(new AccountId(1), word, Duration.ofMinutes(1))
                        .orElseThrow();

                assertThat(read).containsExactly(1L, 1L, 2L, 3L);
                assertThat(LongStream.rangeClosed(1, 3).filter(found)).hasSize(3);
            }
        }
    }
}
