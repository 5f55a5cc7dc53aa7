package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Words are found in what the replica applied, with an index that may be lost. */
final class MailSearchTest extends OnSearchIndex {
    /** macOS keeps letters and accents apart in the names of files. */
    @ParameterizedTest
    @ValueSource(strings = {"Kündigung", "계약서", "ガイド"})
    void findsAWordInEitherNormalForm(String word) {
        String apart = Normalizer.normalize(word, Normalizer.Form.NFD);
        store("Subject: one\n\n" + word);
        store("Subject: two\n\n" + apart);

        assertThat(find(Words.Field.BODY, word)).containsExactly(1L, 2L);
        assertThat(find(Words.Field.BODY, apart)).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @CsvSource({
        "TEXT, harbour, '1,2'",
        "TEXT, HARBOUR friday, '1'",
        "BODY, '\"old harbour\"', '2'",
        "BODY, '\"harbour old\"', ''",
        "BODY, color, ''",
        "BODY, strasse, '2'",
        "BODY, Straße, '2'",
        "SUBJECT, harbour, ''",
        "FROM, adam, '1'",
        "FROM, example.org, '1,2'",
        "TEXT, attached, '3'",
        "BODY, 数据, '3'"
    })
    void findsWordsWhereTheyAre(Words.Field field, String words, String found) {
        store("From: Adam <adam@example.org>\nSubject: Friday\n\nat the harbour");
        store("From: Eve <eve@example.org>\nSubject: Re\nContent-Type: text/html; charset=utf-8\n\n"
                + "<style>color</style>the <b>old</b> harbour, Straße 5");
        store("""
                Subject: x
                Content-Type: multipart/mixed; boundary=b

                --b

                数据 in it
                --b
                Content-Type: text/csv
                Content-Disposition: attachment

                attached words
                --b--
                """);

        assertThat(find(field, words))
                .isEqualTo(Stream.of(found.split(","))
                        .filter(id -> !id.isEmpty())
                        .map(Long::valueOf)
                        .toList());
    }

    @Test
    void namesTheLatestReceivedFirst() {
        store("Subject: x\n\nharbour", Instant.EPOCH.plusMillis(2));
        store("Subject: x\n\nharbour", Instant.EPOCH.plusMillis(5));
        store("Subject: x\n\nharbour", Instant.EPOCH.plusMillis(2));

        Optional<FoundEmails> found =
                search.find(account, new Words(Words.Field.TEXT, "harbour"), Duration.ofSeconds(30));

        assertThat(found.flatMap(FoundEmails::latest).orElseThrow())
                .containsExactly(new EmailId(2), new EmailId(1), new EmailId(3));
    }

    @ParameterizedTest
    @CsvSource({
        "arbo, '1,2'",
        "AT THE harb, '1'",
        "ur at, '1'",
        "riday, '1'",
        "subject: re, '2'",
        "'o''cl', '2'",
        "clock, '2'",
        "inner subj, '3'",
        "据, '3'",
        "adam@example, '1,4'",
        "'!', '1,2,3,4'"
    })
    void namesAllThatMayHoldAPieceOfText(String text, String found) {
        store("From: Adam <adam@example.org>\nSubject: Friday\n\nat the harbour");
        store("Subject: Re\nContent-Type: text/html; charset=utf-8\n\nthe <b>old</b> harbour, 5 o'clock");
        store("Subject: x\nContent-Type: message/rfc822\n\nSubject: inner subject\n\n数据 in it");
        store("From: adam (at home) @ example.org\n\n");

        FoundEmails may = holding(text).may();

        assertThat(LongStream.range(1, 20)
                        .filter(may)
                        .boxed()
                        .map(String::valueOf)
                        .filter(id -> Long.parseLong(id) < 5))
                .isEqualTo(
                        Stream.of(found.split(",")).filter(id -> !id.isEmpty()).toList());
    }

    /** Messages 1 to 4 that have a text for sure, and behind the line those that must be read to know. */
    @ParameterizedTest
    @CsvSource({
        "caf, 1 4|2",
        "CAFE, 1 4|2",
        "café, |1 2 4",
        "afes, 4|",
        "at the, |1 2 3",
        "e-mail, |",
        "o'clock, |1 3",
        "clock, 1 3|",
        "3.1, |4"
    })
    void knowsWhichMessagesHaveAWordWithoutReadingThem(String text, String found) {
        store("Subject: x\n\nat the cafe, 5 o'clock");
        store("Subject: x\nContent-Type: text/plain; charset=utf-8\n\nat the café");
        store("Subject: x\nContent-Type: text/plain; charset=utf-8\n\nat the harbour, 5 o’clock");
        store("Subject: 3.14 cafes\n\nclosed");

        TextHits hits = holding(text);

        assertThat(numbers(email -> hits.may().test(email) && !hits.open().test(email)) + "|"
                        + numbers(email -> hits.may().test(email) && hits.open().test(email)))
                .isEqualTo(found);
    }

    private static String numbers(LongPredicate emails) {
        return LongStream.range(1, 5).filter(emails).mapToObj(String::valueOf).collect(Collectors.joining(" "));
    }

    private TextHits holding(String text) {
        return search.holding(account, new Words(Words.Field.TEXT, text), Duration.ofSeconds(30));
    }

    @Test
    void aMessageWhoseOctetsWereNotToBeHadMustBeRead() {
        store("Subject: x\n\nfirst");
        try (MailSearch blind = new MailSearch(folder.resolve("blind"), node.store, email -> Optional.empty())) {
            TextHits hits = blind.holding(account, new Words(Words.Field.BODY, "other"), Duration.ofSeconds(30));

            assertThat(hits.may().test(1) && hits.open().test(1)).isTrue();
        }
    }

    /** The index is given other bytes for the attachment. A parser would take them for one more part. */
    @Test
    void readsTheTextsOfADeliveredMessageAndNotItsAttachment() {
        String attachment = "QUFB".repeat(19).concat("\r\n").repeat(1_000);
        String hidden = "--b\r\n\r\nhidden\r\n";
        node.write(new Command.CreateAccount("bert@example.org", "hash"));
        AccountId bert = new AccountId(account.value() + 1);
        node.deliverWhole(
                "bert@example.org",
                "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: image/png\r\n\r\n" + attachment
                        + "--b\r\n\r\nbehind\r\n--b--\r\n");
        MessageSource altered = email -> node.bodies.readIntact(email).map(bytes -> {
            String text = Slice.of(bytes).toString();
            return MessageBytes.of(text.replace(attachment, hidden + attachment.substring(hidden.length()))
                    .getBytes(StandardCharsets.US_ASCII));
        });

        try (MailSearch other = new MailSearch(folder.resolve("other"), node.store, altered)) {
            assertThat(List.of("behind", "hidden"))
                    .filteredOn(word -> other.find(bert, new Words(Words.Field.BODY, word), Duration.ofSeconds(30))
                            .orElseThrow()
                            .test(1))
                    .containsExactly("behind");
        }
    }

    @Test
    void aLongTextIsLookedForByItsBeginning() {
        store("Subject: x\n\n" + "a".repeat(3000));
        store("Subject: x\n\n" + "b ".repeat(3000));

        FoundEmails word = holding("a".repeat(2000)).may();
        FoundEmails words = holding("b ".repeat(2000)).may();

        assertThat(List.of(word.test(1), word.test(2), words.test(1), words.test(2)))
                .containsExactly(true, false, false, true);
    }

    @Test
    void readsAPartAsItCameWhenItsEncodingIsUnknown() {
        store("Subject: x\nContent-Transfer-Encoding: x-odd\n\nodd words");

        assertThat(find(Words.Field.BODY, "odd")).containsExactly(1L);
    }

    @Test
    void messagesThatAreNotInYetMustBeRead() {
        store("Subject: one\n\nfirst");
        store("Subject: two\n\nsecond");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        store("Subject: three\n\nthird");

        FoundEmails may = search.holding(account, new Words(Words.Field.TEXT, "first"), Duration.ZERO)
                .may();

        assertThat(may.test(1)).isTrue();
        assertThat(may.test(2)).isFalse();
        assertThat(holding("first").may().test(3)).isFalse();
    }

    @Test
    void knowsTheMailThatWasThereWhenTheSearchBegan() {
        store("Subject: one\n\nfirst");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);

        store("Subject: two\n\nfirst and second");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L, 2L);

        flag(1, "\\Deleted");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L, 2L);

        node.write(new Command.ChangeMessages(
                account, node.inbox(account).id(), UidSet.of(1), new Command.Change.Expunge()));
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(2L);
    }

    /** A changed message stands behind the others, which are read in portions of 50. */
    @Test
    void findsAMessageThatChangedBeforeItWasRead() {
        store("Subject: one\n\nfirst");
        for (int number = 0; number < 60; number++) {
            store("Subject: more\n\nmore");
        }
        flag(1, "\\Seen");

        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
    }

    @Test
    void readsMailBeforeAnybodySearches() {
        store("Subject: one\n\nfirst");
        Set<Long> read = ConcurrentHashMap.newKeySet();
        try (MailSearch following = new MailSearch(
                folder.resolve("following"),
                node.store,
                email -> {
                    read.add(email.id().value());
                    return Optional.empty();
                },
                Duration.ZERO)) {
            await().atMost(Duration.ofSeconds(30)).until(() -> read.equals(Set.of(1L)));
            store("Subject: two\n\nsecond");
            following.changed(account, Set.of(ChangeType.EMAIL), Position.NONE);

            await().atMost(Duration.ofSeconds(30)).until(() -> read.equals(Set.of(1L, 2L)));
        }
    }

    /** So many words that they fill several blocks of signatures, whose first and last terms are among them. */
    @Test
    void findsEachOfManyWordsByAPartOfIt() {
        for (int message = 0; message < 3; message++) {
            store("Subject: words\n\n"
                    + IntStream.iterate(message, word -> word < 4_500, word -> word + 3)
                            .mapToObj(word -> "ax" + word + "yb")
                            .collect(Collectors.joining(" ")));
        }

        for (int word = 0; word < 4_500; word++) {
            TextHits hits =
                    search.holding(account, new Words(Words.Field.BODY, "x" + word + "y"), Duration.ofSeconds(30));
            assertThat(LongStream.rangeClosed(1, 3).filter(hits.may())).containsExactly(1L + word % 3);
        }
    }

    @Test
    void readsOnAfterARestartAndBeginsAnewWhenTheIndexIsDamaged() throws IOException {
        store("Subject: one\n\nfirst");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        search.close();
        store("Subject: two\n\nfirst");
        search = search();
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L, 2L);

        search.close();
        try (Stream<Path> files = Files.list(folder.resolve("search"))) {
            for (Path file : files.toList()) {
                Files.writeString(file, "damaged");
            }
        }
        search = search();

        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L, 2L);
    }

    /** Goal: damage that only a merge sees does not stay. Method: one octet amid thousands of words is another one, then many small parts are written. */
    @Test
    void beginsAnewWhenAMergeFindsDamage() throws IOException {
        store("Subject: one\n\nfirst "
                + IntStream.range(0, 5_000).mapToObj(Integer::toString).collect(Collectors.joining(" ")));
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        search.close();
        Path damaged = onlyPart();
        byte[] octets = Files.readAllBytes(damaged);
        octets[octets.length / 2]++;
        Files.write(damaged, octets);
        search = search();
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        assertThat(Files.readAllBytes(damaged)).isEqualTo(octets);

        await().atMost(Duration.ofSeconds(60)).until(() -> {
            store("Subject: more\n\nmore");
            search.find(account, new Words(Words.Field.SUBJECT, "more"), Duration.ofSeconds(30));
            return !Files.exists(damaged) || !Arrays.equals(Files.readAllBytes(damaged), octets);
        });

        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
    }

    @Test
    void beginsAnewWhenASearchStumblesOverDamage() throws IOException {
        store("Subject: one\n\nfirst");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        search.close();
        search = search();
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        byte[] garbage = new byte[(int) Files.size(onlyPart())];
        Arrays.fill(garbage, (byte) 0x7F);

        Files.write(onlyPart(), garbage, StandardOpenOption.WRITE);

        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L));
    }

    /** Goal: IMAP then reads the messages themselves. Method: the index lies behind a link that leads nowhere for a while. */
    @Test
    void knowsNothingWhileItsDiskFailsAndGoesOnAfterwards() throws IOException {
        Path disk = Files.createDirectories(folder.resolve("disk"));
        search.close();
        search = search(Files.createSymbolicLink(folder.resolve("link"), disk).resolve("search"));
        store("Subject: one\n\nfirst");
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L);
        Path away = Files.move(disk, folder.resolve("away"));
        store("Subject: two\n\nfirst");
        Words words = new Words(Words.Field.TEXT, "first");

        assertThat(search.find(account, words, Duration.ofSeconds(30))).isEmpty();
        assertThat(search.holding(account, words, Duration.ofSeconds(30))).isEqualTo(TextHits.UNKNOWN);

        Files.move(away, disk);
        assertThat(find(Words.Field.TEXT, "first")).containsExactly(1L, 2L);
    }

    @Test
    void readsNoFurtherMessageOnceItIsClosed() {
        store("Subject: one\n\none");
        store("Subject: two\n\ntwo");
        AtomicInteger reads = new AtomicInteger();
        MailSearch slow = new MailSearch(
                folder.resolve("slow"),
                node.store,
                _ -> {
                    reads.incrementAndGet();
                    while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                    }
                    return Optional.empty();
                },
                Duration.ZERO);
        await().atMost(Duration.ofMinutes(1)).until(() -> reads.get() > 0);

        slow.close();

        assertThat(reads).hasValue(1);
    }

    private Path onlyPart() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("search"))) {
            return files.filter(file -> file.toString().endsWith(".cfs"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }
}
