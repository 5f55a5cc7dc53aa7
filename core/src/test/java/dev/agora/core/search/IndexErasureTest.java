package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.CountingStore;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.remote.StoreUnreachableException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.BytesRef;
import org.junit.jupiter.api.Test;

/** The words of deleted mail leave the files of the index. */
final class IndexErasureTest extends OnSearchIndex {
    @Test
    void erasesTheWordsOfADeletedAccount() {
        store("Subject: one\n\nzyxwvu");
        assertThat(find(Words.Field.TEXT, "zyxwvu")).containsExactly(1L);
        node.write(new Command.DeleteAccount("anna"));

        search.erase();

        awaitErased("zyxwvu");
    }

    @Test
    void goesOnErasingAfterAFailedRead() {
        store("Subject: one\n\nzyxwvu");
        assertThat(find(Words.Field.TEXT, "zyxwvu")).containsExactly(1L);
        search.close();
        node.write(new Command.DeleteAccount("anna"));
        CountingStore away = new CountingStore(node.store);
        away.afterRead = _ -> {
            away.afterRead = _ -> {};
            throw new StoreUnreachableException("no replica answers, once");
        };
        search = new MailSearch(folder.resolve("search"), away, _ -> Optional.empty(), Duration.ofDays(1));

        search.erase();

        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(words()).doesNotContain("zyxwvu"));
    }

    /** The index is closed meanwhile, as on a node that is away until the log of changes has forgotten the message. */
    @Test
    void erasesTheWordsOfMailThatWentUnnoticed() throws IOException {
        store("Subject: one\n\nzyxwvu");
        for (int number = 0; number < 15; number++) {
            store("Subject: more\n\nmore");
        }
        assertThat(find(Words.Field.TEXT, "zyxwvu")).containsExactly(1L);
        search.close();
        assertThat(words()).contains("zyxwvu");
        flag(1, "\\Deleted");
        node.write(new Command.ChangeMessages(
                account, node.inbox(account).id(), UidSet.of(1), new Command.Change.Expunge()));
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            node.write(new Command.Purge(0));
            return node.store
                    .read(reads -> reads.messages(account).email(new EmailId(1)))
                    .isEmpty();
        });
        Position reached = node.store.applied(account);
        node.write(new Command.RemoveTombstones(
                account, node.store.read(reads -> reads.tombstones(account, Position.NONE, reached, 10))));
        search = search();

        search.erase();

        awaitErased("zyxwvu");
        assertThat(find(Words.Field.TEXT, "more")).hasSize(15);
    }

    @Test
    void goesOnErasingAfterARestart() throws IOException {
        store("Subject: one\n\nzyxwvu");
        assertThat(find(Words.Field.TEXT, "zyxwvu")).containsExactly(1L);
        search.close();
        node.write(new Command.DeleteAccount("anna"));
        AtomicBoolean hasBegun = new AtomicBoolean();
        CountingStore away = new CountingStore(node.store);
        away.afterRead = _ -> {
            hasBegun.set(true);
            throw new StoreUnreachableException("no replica answers");
        };
        search = new MailSearch(folder.resolve("search"), away, _ -> Optional.empty(), Duration.ofDays(1));
        search.erase();
        await().atMost(Duration.ofSeconds(30)).untilTrue(hasBegun);
        search.close();
        assertThat(words()).contains("zyxwvu");

        search = new MailSearch(folder.resolve("search"), node.store, _ -> Optional.empty(), Duration.ZERO);

        awaitErased("zyxwvu");
        await().atMost(Duration.ofSeconds(30)).until(() -> Files.notExists(folder.resolve("search/erasing")));
    }

    @Test
    void keepsMailThatTheStoreHasYetToApplyAgain() {
        store("Subject: one\n\nharbour");
        assertThat(find(Words.Field.TEXT, "harbour")).containsExactly(1L);
        search.close();

        try (SingleNodeMail earlier = new SingleNodeMail(folder.resolve("earlier"));
                MailSearch erasing = new MailSearch(
                        folder.resolve("search"), earlier.store, _ -> Optional.empty(), Duration.ofDays(1))) {
            earlier.write(new Command.CreateAccount("anna", "hash"));
            erasing.erase();
            await().atMost(Duration.ofSeconds(30)).until(() -> Files.notExists(folder.resolve("search/erasing")));
        }

        search = search();
        assertThat(find(Words.Field.TEXT, "harbour")).containsExactly(1L);
    }

    private void awaitErased(String word) {
        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !words().contains(word));
    }

    /** The words of bodies in the files of the index, also those of messages that were taken out. */
    private List<String> words() throws IOException {
        List<String> words = new ArrayList<>();
        try (FSDirectory directory = FSDirectory.open(folder.resolve("search"));
                DirectoryReader reader = DirectoryReader.open(directory)) {
            var terms = MultiTerms.getTerms(reader, Words.Field.BODY.name());
            TermsEnum each = terms == null ? TermsEnum.EMPTY : terms.iterator();
            while (each.next() != null) {
                int prefix = Vocabulary.of(account).prefix().length;
                BytesRef term = each.term();
                words.add(new BytesRef(term.bytes, term.offset + prefix, term.length - prefix).utf8ToString());
            }
        }
        return words;
    }
}
