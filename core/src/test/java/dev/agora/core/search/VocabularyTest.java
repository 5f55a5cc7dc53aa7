package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each account has its own range of the index's terms. */
final class VocabularyTest {
    /** Neighbours, ids around the lengths of a varint, one whose prefix is a letter, and the largest. */
    private static final List<AccountId> ACCOUNTS = LongStream.of(1, 2, 49, 63, 64, 65, 8191, 8192, Long.MAX_VALUE)
            .mapToObj(AccountId::new)
            .toList();

    @TempDir
    private Path folder = Path.of("");

    private final Random random = new Random(7);

    @Test
    void findsWhatReadingTheMessagesFinds() throws IOException {
        Map<AccountId, List<String>> bodies = new HashMap<>();
        try (WordIndex index = WordIndex.open(folder)) {
            for (AccountId account : ACCOUNTS) {
                bodies.put(account, put(index, account));
            }
            index.show();

            bodies.forEach((account, texts) -> {
                for (int round = 0; round < 100; round++) {
                    int from = random.nextInt(100);
                    String text = texts.get(round % texts.size())
                            .substring(from, from + 2 + random.nextInt(16))
                            .strip();
                    List<Long> having = ids(texts)
                            .filter(id -> texts.get((int) id - 1).contains(text))
                            .boxed()
                            .toList();
                    TextHits hits = index.holding(account, new Words(Words.Field.BODY, text));

                    assertThat(ids(texts).filter(hits.may())).as(text).containsAll(having);
                    assertThat(ids(texts).filter(hits.may().and(hits.open().negate())))
                            .as(text)
                            .isSubsetOf(having);
                }
            });
        }
    }

    @Test
    void goesThroughTheWordsOfNoOtherAccount() throws IOException {
        assertThat(ranges(Long.MAX_VALUE, ""))
                .hasSize(4)
                .allMatch(range -> StringHelper.startsWith(
                        range.first(), Vocabulary.of(ACCOUNTS.get(1)).prefix()));
    }

    @Test
    void goesThroughAllWordsThatHaveNoRoomForSignatures() throws IOException {
        assertThat(ranges(2, "xyzxyz")).extracting(TermSignatures.Range::terms).containsExactly(Integer.MAX_VALUE);
    }

    /** Where the second of all accounts may have a text. */
    private List<TermSignatures.Range> ranges(long mostBlocks, String text) throws IOException {
        try (WordIndex index = WordIndex.open(folder)) {
            for (AccountId account : ACCOUNTS) {
                var _ = put(index, account);
            }
        }
        try (Directory directory = FSDirectory.open(folder);
                DirectoryReader reader = DirectoryReader.open(directory)) {
            TermsEnum terms =
                    MultiTerms.getTerms(reader, Words.Field.BODY.name()).iterator();
            return new TermSignatures(terms, Vocabulary.of(ACCOUNTS.get(1)).prefix(), mostBlocks)
                    .holding(new BytesRef(text));
        }
    }

    /** Gives an account 1,000 words in 20 messages; returns their bodies. */
    private List<String> put(WordIndex index, AccountId account) throws IOException {
        List<String> bodies = new ArrayList<>();
        while (bodies.size() < 20) {
            bodies.add(
                    random.ints(50, 0, 1 << 20).mapToObj(Integer::toHexString).collect(Collectors.joining(" ")));
            index.put(
                    account,
                    new EmailId(bodies.size()),
                    Instant.EPOCH,
                    Optional.of(new MessageText("", "", "", "", "", bodies.getLast(), "")));
        }
        return bodies;
    }

    private static LongStream ids(List<String> bodies) {
        return LongStream.rangeClosed(1, bodies.size());
    }
}
