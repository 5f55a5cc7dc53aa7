package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many idle sessions read what has changed, all at once. */
class ChangeReadsTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final AtomicInteger begun = new AtomicInteger();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

    @Test
    void twoOfEachAccountAreUnderWay(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            for (int account = 1; account <= 2; account++) {
                node.write(new Command.CreateAccount(account + "@example.org", "hash"));
                node.fill(new AccountId(account), 1, _ -> "\r\nx");
            }
            node.counted.beforeScan = table -> {
                if (table == Table.CHANGES) {
                    begun.incrementAndGet();
                    mayEnd.join();
                }
            };
            List<CompletableFuture<Void>> reads = Stream.of(1, 1, 1, 1, 1, 2)
                    .map(account -> read(node, account))
                    .toList();
            try {
                await().atMost(LONG).during(Duration.ofMillis(300)).until(() -> begun.get() == 3);
            } finally {
                mayEnd.complete(null);
            }

            assertThat(reads).allSatisfy(read -> assertThat(read).succeedsWithin(LONG));
        }
    }

    private static CompletableFuture<Void> read(SingleNodeMail node, int account) {
        ChangeCursor all = new ChangeCursor(Position.NONE, Position.NONE);
        return CompletableFuture.runAsync(
                () -> node.mail.changes(new AccountId(account), new MailboxId(1), all, List.of(), 1),
                Thread::startVirtualThread);
    }
}
