package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Messages with megabytes of text. A named pipe in place of the quarantine's file holds their reading up for as long as a test likes. */
final class LongTextsTest extends OnSearchIndex {
    private static final String LONG = "harbour\n" + "and so on\n".repeat(120_000);
    private static final Words HARBOUR = new Words(Words.Field.BODY, "harbour");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Set<EmailId> read = ConcurrentHashMap.newKeySet();

    @Override
    MailSearch search() {
        return searchFollowingAfter(Duration.ofDays(1));
    }

    @Test
    void findsLongMessagesAmongShortOnes() {
        store("\nharbour");
        store("Subject: two\n\n" + LONG);
        store("Subject: three\n\n" + LONG);
        store("\nharbour again");

        assertThat(find(Words.Field.BODY, "harbour")).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void readsLongMessagesThatNobodySearches() {
        store("Subject: one\n\n" + LONG);
        store("Subject: two\n\n" + LONG);
        store("\nlast");
        search.close();

        search = searchFollowingAfter(Duration.ZERO);

        await().atMost(LIMIT).until(() -> read.contains(new EmailId(3)));
    }

    @Test
    void searchesAnotherAccountWhileALongMessageIsRead() throws Exception {
        Path pipe = holdUp("\n" + LONG);

        assertThat(search.find(bert(), HARBOUR, LIMIT))
                .hasValueSatisfying(found -> assertThat(found.test(1)).isTrue());
        assertThat(search.find(account, HARBOUR, Duration.ZERO)).isEmpty();

        Files.readAllBytes(pipe);
        assertThat(find(Words.Field.BODY, "harbour")).containsExactly(1L);
    }

    @Test
    void queuesNoLargeAttachmentBehindALongMessage() throws Exception {
        Path pipe = holdUp("\n" + LONG);
        account = bert();
        store("Content-Type: image/png\n\n" + LONG);

        assertThat(find(Words.Field.BODY, "harbour")).containsExactly(1L);

        Files.readAllBytes(pipe);
    }

    @Test
    void leavesOutAMessageThatWasDeletedWhileItWasRead() throws Exception {
        Path pipe = holdUp("\n" + LONG);
        flag(1, "\\Deleted");
        node.write(new Command.ChangeMessages(
                account, node.inbox(account).id(), UidSet.of(1), new Command.Change.Expunge()));

        Files.readAllBytes(pipe);

        assertThat(find(Words.Field.BODY, "harbour")).isEmpty();
    }

    @Test
    void failsOneSearchWhenTheDiskRefusesTheReading() throws IOException {
        store("\n" + LONG);
        Files.createSymbolicLink(attempts(), folder.resolve("nowhere/at/all"));

        assertThat(search.find(account, HARBOUR, LIMIT)).isEmpty();
        assertThat(find(Words.Field.BODY, "harbour")).containsExactly(1L);
    }

    @Test
    void passesOverAMessageThatEndedTheNodeTwice() throws IOException {
        store("\n" + LONG);
        store("\nharbour");
        Files.write(attempts(), new byte[2]);

        assertThat(find(Words.Field.BODY, "harbour")).containsExactly(2L);
    }

    /** Stores anna's first message and has its reading begun. It goes on when the returned pipe is read. */
    private Path holdUp(String message) throws Exception {
        store(message);
        Path pipe = attempts();
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        assertThat(search.find(account, HARBOUR, Duration.ZERO)).isEmpty();
        await().atMost(LIMIT).until(() -> !read.isEmpty());
        return pipe;
    }

    private Path attempts() throws IOException {
        var email = node.store.read(reads -> reads.messages(account).email(new EmailId(1)));
        return Files.createDirectories(index())
                .resolve("readings-" + email.orElseThrow().content().blob());
    }

    /** Another account, whose one message has the word. */
    private AccountId bert() {
        AccountId bert =
                ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("bert", "hash"))).account();
        node.fill(bert, 1, _ -> "\r\nharbour");
        return bert;
    }

    private MailSearch searchFollowingAfter(Duration start) {
        MessageSource noting = email -> {
            read.add(email.id());
            return node.bodies.readIntact(email);
        };
        return new MailSearch(index(), node.store, noting, start);
    }

    private Path index() {
        return folder.resolve("long");
    }
}
