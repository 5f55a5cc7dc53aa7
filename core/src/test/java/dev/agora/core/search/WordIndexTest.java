package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.FilterDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is saved of the index agrees with the positions that are saved. */
final class WordIndexTest {
    private static final AccountId ANNA = new AccountId(1);

    @TempDir
    private Path folder = Path.of("");

    private static void put(WordIndex index, long email, String body) throws IOException {
        index.put(
                ANNA,
                new EmailId(email),
                Instant.EPOCH,
                Optional.of(new MessageText("", "", "", "", "", body, "Subject: " + body)));
    }

    private static List<Long> find(WordIndex index, Words.Field field, String words) throws IOException {
        index.show();
        return LongStream.range(1, 10)
                .filter(index.find(ANNA, new Words(field, words)))
                .boxed()
                .toList();
    }

    @Test
    void keepsMessagesAndPositionsOrNeitherInACrash() throws IOException {
        Path crashed = Files.createDirectory(folder.resolve("crashed"));
        try (WordIndex index = WordIndex.open(Files.createDirectory(folder.resolve("index")))) {
            put(index, 1, "harbour");
            index.reached(ANNA, new Position(5));
            index.save();
            put(index, 2, "harbour");
            index.reached(ANNA, new Position(9));
            assertThat(find(index, Words.Field.BODY, "harbour")).containsExactly(1L, 2L);
            Folders.copy(folder.resolve("index"), crashed);
        }

        try (WordIndex index = WordIndex.open(crashed)) {
            assertThat(index.position(ANNA)).isEqualTo(new Position(5));
            assertThat(find(index, Words.Field.BODY, "harbour")).containsExactly(1L);
        }
        try (WordIndex index = WordIndex.open(folder.resolve("index"))) {
            assertThat(index.position(ANNA)).isEqualTo(new Position(9));
            assertThat(find(index, Words.Field.BODY, "harbour")).containsExactly(1L, 2L);
        }
    }

    @Test
    void endsASearchForAPhraseThatWasGivenUp() throws IOException {
        try (WordIndex index = WordIndex.open(folder)) {
            put(index, 1, "old harbour");
            index.show();

            Thread.currentThread().interrupt();
            try {
                assertThatThrownBy(() -> index.find(ANNA, new Words(Words.Field.BODY, "\"old harbour\"")))
                        .isInstanceOf(CancellationException.class);
            } finally {
                var _ = Thread.interrupted();
            }

            assertThat(find(index, Words.Field.BODY, "\"old harbour\"")).containsExactly(1L);
        }
    }

    @Test
    void doesNotTrustASecondSyncAfterAFailedOne() throws IOException {
        AtomicBoolean fails = new AtomicBoolean(true);
        Directory disk = new FilterDirectory(FSDirectory.open(folder)) {
            @Override
            public void sync(Collection<String> names) throws IOException {
                if (fails.getAndSet(false)) {
                    throw new IOException("Input/output error");
                }
                super.sync(names);
            }
        };
        try (WordIndex index = WordIndex.open(disk, folder)) {
            put(index, 1, "harbour");
            index.reached(ANNA, new Position(5));

            assertThatThrownBy(index::save).hasMessage("Input/output error");
        }

        try (WordIndex index = WordIndex.open(folder)) {
            assertThat(index.position(ANNA)).isEqualTo(Position.NONE);
        }
    }

    /** The last search of an old view deletes its files, and a search for another node is interrupted when that node gives up. */
    @Test
    void staysOpenWhenSearchesAreInterrupted() throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        try (WordIndex index = WordIndex.open(folder);
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Future<?> searching = threads.submit(() -> {
                while (!isOver.get()) {
                    Thread.currentThread().interrupt();
                    var _ = index.find(ANNA, new Words(Words.Field.BODY, "harbour"));
                }
            });
            try {
                for (int round = 0; round < 50; round++) {
                    put(index, 1, "harbour");
                    index.show();
                }
            } finally {
                isOver.set(true);
            }

            searching.get();
            assertThat(find(index, Words.Field.BODY, "harbour")).containsExactly(1L);
        }
    }

    @Test
    void leavesMissingAndDoubtfulMessagesToBeRead() throws IOException {
        try (WordIndex index = WordIndex.open(folder)) {
            put(index, 1, "old cafe");
            put(index, 2, "old café");
            put(index, 3, "harbour");
            index.put(ANNA, new EmailId(4), Instant.EPOCH, Optional.empty());
            index.show();

            TextHits word = index.holdingOrMissing(ANNA, new Words(Words.Field.BODY, "cafe"));
            TextHits phrase = index.holdingOrMissing(ANNA, new Words(Words.Field.BODY, "old cafe"));

            assertThat(word.isIncomplete()).isTrue();
            assertThat(LongStream.rangeClosed(1, 5).filter(word.may())).containsExactly(1L, 2L, 4L, 5L);
            assertThat(LongStream.rangeClosed(1, 5).filter(word.open())).containsExactly(2L, 4L, 5L);
            assertThat(LongStream.rangeClosed(1, 5).filter(phrase.may().and(phrase.open())))
                    .containsExactly(1L, 2L, 4L, 5L);
        }
    }

    @Test
    void replacesAndRemovesMessages() throws IOException {
        try (WordIndex index = WordIndex.open(folder)) {
            put(index, 1, "old harbour");
            put(index, 2, "old harbour");
            put(index, 3, "old harbour");
            put(index, 1, "new harbour");
            index.remove(ANNA, new EmailId(2));
            index.remove(ANNA, new EmailId(7));

            assertThat(find(index, Words.Field.BODY, "harbour")).containsExactly(1L, 3L);
            assertThat(find(index, Words.Field.BODY, "old")).containsExactly(3L);
            assertThat(find(index, Words.Field.HEADERS, "\"subject old\"")).containsExactly(3L);
        }
    }

    @Test
    void refusesAnIndexOfAnotherFormat() throws IOException {
        try (Directory directory = FSDirectory.open(folder);
                IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig())) {
            writer.addDocument(new Document());
        }

        assertThatThrownBy(() -> WordIndex.open(folder)).hasMessageContaining("another version");
    }

    @Test
    void findsEachPartOfALongWordByShortTerms() throws IOException {
        String word = IntStream.range(100, 140).mapToObj(number -> "क" + number).collect(Collectors.joining());
        String text = "before " + word + " after";
        try (WordIndex index = WordIndex.open(folder)) {
            put(index, 1, text);
            put(index, 2, "other");

            assertThat(find(index, Words.Field.BODY, '"' + text + '"')).containsExactly(1L);
            for (int from = 0; from < text.length() - 5; from++) {
                for (int length : List.of(6, 20, 70)) {
                    Words part =
                            new Words(Words.Field.BODY, text.substring(from, Math.min(text.length(), from + length)));
                    assertThat(LongStream.of(1, 2)
                                    .filter(index.holding(ANNA, part).may()))
                            .as(part.text())
                            .containsExactly(1L);
                }
            }
        }

        try (FSDirectory directory = FSDirectory.open(folder);
                DirectoryReader reader = DirectoryReader.open(directory)) {
            TermsEnum terms =
                    MultiTerms.getTerms(reader, Words.Field.BODY.name()).iterator();
            while (terms.next() != null) {
                assertThat(terms.term().length).isLessThan(70);
            }
        }
    }
}
