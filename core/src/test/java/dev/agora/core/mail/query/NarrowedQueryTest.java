package dev.agora.core.mail.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.FlagChange;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.query.EmailFilter.And;
import dev.agora.core.mail.query.EmailFilter.HasFlag;
import dev.agora.core.mail.query.EmailFilter.InMailbox;
import dev.agora.core.mail.query.EmailFilter.Not;
import dev.agora.core.mail.query.EmailFilter.Or;
import dev.agora.core.mail.query.EmailFilter.Received;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.Table;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A query by flag or date finds what a look at each message finds, and reads few rows. */
final class NarrowedQueryTest {
    private static final AccountId ANNA = new AccountId(1);
    private static final EmailFilter FLAGGED = new HasFlag(Flags.FLAGGED);
    private static final EmailFilter UNSEEN = new Not(List.of(new HasFlag(Flags.SEEN)));

    private static final EmailSort BY_SUBJECT = new EmailSort(EmailSort.Property.SUBJECT, "", true);
    private static final EmailSort PINNED_FIRST = new EmailSort(EmailSort.Property.HAS_FLAG, "$pinned", false);

    private final Random random = new Random(1);
    private SingleNodeMail node;
    private EmailQuery query;
    private MailboxId inbox;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        node.write(new Command.CreateAccount("anna@example.org", "hash"));
        inbox = node.inbox(ANNA).id();
        query = new EmailQuery(node.objects, node.search, new MailboxIndexes(), Duration.ZERO);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void findsWhatALookAtEachMessageFinds() {
        // Goal: no difference, also for copies, \Deleted, equal dates and threads. Method: within an OR nothing is
        // narrowed.
        IntStream.range(0, 60).forEach(this::append);
        assertThat(node.mail.create(ANNA, "Copies", Optional.empty())).isInstanceOf(WriteResult.Done.class);
        MailboxId copies = node.mail.mailbox(ANNA, "Copies").orElseThrow().id();
        assertThat(node.mail.copy(ANNA, inbox, UidSet.range(1, 30), copies)).isInstanceOf(WriteResult.Done.class);
        for (String flag : List.of(Flags.SEEN, Flags.FLAGGED, Flags.DELETED, "$forwarded")) {
            flag(inbox, UidSet.of(random.longs(15, 1, 61).toArray()), flag);
            flag(copies, UidSet.of(random.longs(8, 1, 31).toArray()), flag);
        }

        for (int round = 0; round < 2500; round++) {
            EmailFilter filter = new And(Stream.generate(() -> condition(copies))
                    .limit(random.nextInt(4))
                    .toList());
            List<EmailSort> sort = order();
            boolean collapses = random.nextBoolean();
            int most = random.nextBoolean() ? random.nextInt(4) : 100;

            Found narrowed = run(new EmailQuery.Question(filter, sort, collapses), most);
            Found plain = run(new EmailQuery.Question(new Or(List.of(filter)), sort, collapses), most);

            assertThat(narrowed.ids()).as("%s", filter).isEqualTo(plain.ids());
            assertThat(narrowed.total()).as("%s", filter).isEqualTo(plain.total());
            EmailQuery.Question question = new EmailQuery.Question(filter, sort, collapses);
            assertThat(firstOf(question, most))
                    .as("%s", question)
                    .isEqualTo(sorted(question, 90).limit(most).toList());
        }
    }

    @Test
    void readsLittleOfALargeMailbox() {
        IntStream.range(0, 3).forEach(this::append);
        node.fill(ANNA, 2000, number -> "Subject: " + number + "\r\n\r\n");
        flag(inbox, UidSet.of(1, 500, 1500), Flags.FLAGGED);

        assertThat(rowsToFind(3, FLAGGED)).isLessThan(20);
        assertThat(rowsToFind(3, new InMailbox(inbox), FLAGGED)).isLessThan(20);
        assertThat(rowsToFind(3, new Received(TimeRange.until(Instant.ofEpochSecond(1)))))
                .isLessThan(20);
        assertThat(rowsToFind(2003, new InMailbox(inbox))).isLessThan(40);
        assertThat(rowsToFind(2003, new InMailbox(inbox), UNSEEN)).isLessThan(1100);
    }

    @Test
    void walksALongListFromItsOldestEnd() {
        // More than fit into one part: of one millisecond, of neighbouring ones, and of two centuries.
        for (long spread : new long[] {1, 3, Duration.ofDays(36_500).toMillis()}) {
            node.mail.append(
                    ANNA,
                    inbox,
                    random.longs(1100, 1 - spread, spread)
                            .mapToObj(millis -> new MailService.NewMail(
                                    node.spool(new byte[] {'x'}), Set.of(), Instant.ofEpochMilli(millis)))
                            .toList());
        }
        List<EmailSort> oldestFirst = List.of(new EmailSort(EmailSort.Property.RECEIVED_AT, "", true));

        for (Instant since :
                List.of(Instant.MIN, Instant.EPOCH.minusNanos(1), Instant.EPOCH, Instant.EPOCH.plusNanos(1))) {
            EmailQuery.Question question =
                    new EmailQuery.Question(new Received(TimeRange.since(since)), oldestFirst, false);
            assertThat(firstOf(question, 3300))
                    .hasSizeGreaterThan(300)
                    .isEqualTo(sorted(question, 3300).toList());
        }
    }

    @Test
    void readsLittleToPutFlaggedThreadsFirst() {
        node.fill(ANNA, 4000, number -> "Subject: " + number + "\r\n\r\n");
        flag(inbox, UidSet.of(1, 500), Flags.FLAGGED);
        List<EmailSort> pinned = List.of(
                new EmailSort(EmailSort.Property.SOME_IN_THREAD_HAVE_FLAG, Flags.FLAGGED, false),
                new EmailSort(EmailSort.Property.RECEIVED_AT, "", false));
        node.counted.takeRows();

        assertThat(run(new EmailQuery.Question(new InMailbox(inbox), pinned, true), 30)
                        .ids()
                        .subList(0, 2))
                .containsExactlyInAnyOrder("e1", "e500");
        assertThat(node.counted.takeRows()).isLessThan(4000);
    }

    @Test
    void keepsAnOrderRightWhileTheMailboxChanges() {
        IntStream.range(0, 300).forEach(this::append);
        for (int round = 0; round < 60; round++) {
            append(random.nextInt(1000));
            flag(inbox, UidSet.of(random.nextLong(1, 300)), round % 2 == 0 ? Flags.DELETED : Flags.SEEN);
            EmailSort.Property key = round % 4 == 0 ? EmailSort.Property.SENT_AT : EmailSort.Property.SUBJECT;
            EmailFilter filter = new And(List.of(new InMailbox(inbox), round % 3 == 0 ? UNSEEN : new And(List.of())));
            flag(inbox, UidSet.of(random.nextLong(1, 300)), "$pinned");
            List<EmailSort> sort = Stream.concat(
                            Stream.generate(() -> random.nextBoolean() ? PINNED_FIRST : mark())
                                    .limit(random.nextInt(3)),
                            Stream.of(new EmailSort(key, "", false)))
                    .toList();
            EmailQuery.Question question = new EmailQuery.Question(filter, sort, round % 5 == 0);

            assertThat(firstOf(question, 400)).isEqualTo(sorted(question, 400).toList());
        }
    }

    @Test
    void readsLittleToSortAMailboxAgain() {
        node.fill(ANNA, 4000, number -> "Subject: n" + number + "\r\n\r\n");
        EmailQuery.Question bySubject = new EmailQuery.Question(
                new InMailbox(inbox), List.of(new EmailSort(EmailSort.Property.SUBJECT, "", true)), false);
        assertThat(firstOf(bySubject, 2)).containsExactly(1L, 2L);
        node.fill(ANNA, 1, _ -> "Subject: a\r\n\r\n");
        node.counted.takeRows();

        assertThat(firstOf(bySubject, 2)).containsExactly(4001L, 1L);
        assertThat(node.counted.takeRows()).isLessThan(1000);
    }

    @Test
    void keepsTheOrderOfAMailboxThatIsMostlyUnread() {
        node.fill(ANNA, 4000, number -> "Subject: n" + number + "\r\n\r\n");
        flag(inbox, UidSet.range(3000, 4000), Flags.SEEN);
        List<EmailSort> bySubject = List.of(new EmailSort(EmailSort.Property.SUBJECT, "", true));
        EmailQuery.Question all = new EmailQuery.Question(new InMailbox(inbox), bySubject, false);
        assertThat(firstOf(all, 1)).containsExactly(1L);
        assertThat(firstOf(new EmailQuery.Question(new And(List.of(all.filter(), UNSEEN)), bySubject, false), 1))
                .containsExactly(1L);
        node.counted.takeRows();

        assertThat(firstOf(all, 1)).containsExactly(1L);

        assertThat(node.counted.takeRows()).isLessThan(100);
    }

    @Test
    void keepsAKeywordRightWhileTheMailboxChanges() {
        IntStream.range(0, 400).forEach(this::append);
        assertThat(node.mail.create(ANNA, "Other", Optional.empty())).isInstanceOf(WriteResult.Done.class);
        MailboxId other = node.mail.mailbox(ANNA, "Other").orElseThrow().id();
        for (int round = 0; round < 300; round++) {
            MailboxId from = random.nextInt(4) == 0 ? other : inbox;
            UidSet some =
                    UidSet.of(random.longs(6, 1, from.equals(inbox) ? 460 : 60).toArray());
            FlagChange change = new FlagChange(
                    random.nextBoolean() ? FlagMode.ADD : FlagMode.REMOVE,
                    Set.of(random.nextInt(3) == 0 ? Flags.DELETED : "$Pinned"));
            var _ = switch (random.nextInt(10)) {
                case 0 -> node.mail.copy(ANNA, from, some, from.equals(inbox) ? other : inbox);
                case 1 -> node.mail.move(ANNA, from, some, from.equals(inbox) ? other : inbox);
                case 2 -> node.mail.expunge(ANNA, from, some);
                default -> node.mail.store(ANNA, from, some, change, Optional.empty());
            };
            EmailFilter place = random.nextBoolean() ? new InMailbox(from) : new And(List.of());
            EmailFilter filter = new And(List.of(place, new HasFlag("$pinned")));

            assertThat(run(new EmailQuery.Question(filter, List.of(), false), 999)
                            .ids())
                    .isEqualTo(run(new EmailQuery.Question(new Or(List.of(filter)), List.of(), false), 999)
                            .ids());
        }
    }

    @Test
    void readsLittleForThePageOfACommonKeyword() {
        node.fill(ANNA, 4000, number -> "Subject: n" + number + "\r\n\r\n");
        flag(inbox, UidSet.range(1, 4000), "$notjunk");
        node.counted.takeRows();

        assertThat(firstOf(new EmailQuery.Question(new HasFlag("$notjunk"), List.of(), false), 30))
                .hasSize(30);

        assertThat(node.counted.takeRows()).isLessThan(1000);
    }

    @Test
    void readsLittleToPutPinnedMailBeforeAnyOrder() {
        node.fill(ANNA, 4000, number -> "Subject: n" + number + "\r\n\r\n");
        flag(inbox, UidSet.range(1, 3990), Flags.SEEN);
        flag(inbox, UidSet.of(77), "$pinned");
        EmailSort unreadFirst = new EmailSort(EmailSort.Property.HAS_FLAG, Flags.SEEN, true);
        EmailSort latestFirst = new EmailSort(EmailSort.Property.RECEIVED_AT, "", false);

        for (EmailSort second : List.of(unreadFirst, BY_SUBJECT)) {
            EmailQuery.Question question =
                    new EmailQuery.Question(new InMailbox(inbox), List.of(PINNED_FIRST, second, latestFirst), false);
            List<Long> page = sorted(question, 4000).limit(30).toList();
            assertThat(firstOf(question, 30)).startsWith(77L).isEqualTo(page);

            node.counted.takeRows();
            assertThat(firstOf(question, 30)).isEqualTo(page);
            assertThat(node.counted.takeRows()).isLessThan(2000);
        }
    }

    @Test
    void readsLittleToCountUnreadMailWithARareKeyword() {
        node.fill(ANNA, 4000, number -> "Subject: n" + number + "\r\n\r\n");

        assertThat(rowsToFind(0, UNSEEN, new HasFlag("$label:red"))).isLessThan(100);

        flag(inbox, UidSet.of(7), "$label:red");
        flag(inbox, UidSet.range(1, 150), Flags.FLAGGED);
        assertThat(rowsToFind(1, FLAGGED, new HasFlag("$label:red")))
                .as("no index is made for so few")
                .isLessThan(1000);
        var _ = rowsToFind(1, new HasFlag("$label:red"));
        assertThat(rowsToFind(1, UNSEEN, new HasFlag("$label:red"))).isLessThan(100);
    }

    @Test
    void readsOnlyTheTrashToCountAllOtherMail() {
        node.fill(ANNA, 4000, number -> "Subject: n" + number + "\r\n\r\n");
        MailboxId trash = node.mail.mailbox(ANNA, "Trash").orElseThrow().id();
        assertThat(node.mail.move(ANNA, inbox, UidSet.range(1, 10), trash)).isInstanceOf(WriteResult.Done.class);

        assertThat(rowsToFind(3990, new EmailFilter.InOther(Set.of(trash)))).isLessThan(4100); // The list has 4,000.
    }

    @Test
    void scansNoListOfAnEmptyMailbox() {
        node.counted.beforeScan = table -> assertThat(table).isNotEqualTo(Table.LISTS);

        assertThat(rowsToFind(0, new InMailbox(inbox))).isLessThan(10);
    }

    @Test
    void readsNoTrashToFindANewMessageAmongAllOtherMail() {
        node.fill(ANNA, 3000, number -> "Subject: n" + number + "\r\n\r\n");
        var latest =
                new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.parse("2999-01-01T00:00:00Z"));
        assertThat(node.mail.append(ANNA, inbox, List.of(latest))).isInstanceOf(WriteResult.Done.class);
        MailboxId trash = node.mail.mailbox(ANNA, "Trash").orElseThrow().id();
        assertThat(node.mail.move(ANNA, inbox, UidSet.range(1, 3000), trash)).isInstanceOf(WriteResult.Done.class);
        var all = new EmailQuery.Question(new EmailFilter.InOther(Set.of(trash)), List.of(), false);
        long first = firstOf(all, 1).getFirst();
        node.counted.takeRows();

        assertThat(read(all, run -> run.find(new Extent(Set.of(first), 0, false)))
                        .ids())
                .hasSize(1);
        assertThat(node.counted.takeRows()).isLessThan(500);
    }

    private long rowsToFind(int total, EmailFilter... conditions) {
        node.counted.takeRows();
        assertThat(run(new EmailQuery.Question(new And(List.of(conditions)), List.of(), false), 30)
                        .total())
                .isEqualTo(total);
        return node.counted.takeRows();
    }

    private EmailFilter condition(MailboxId copies) {
        Instant border = List.of(Instant.MIN, Instant.MAX, date(), date(), date().plusNanos(1))
                .get(random.nextInt(5));
        List<EmailFilter> all = List.of(
                new InMailbox(inbox),
                new InMailbox(copies),
                new EmailFilter.InOther(Set.of(inbox)),
                new EmailFilter.InOther(Set.of(copies)),
                FLAGGED,
                UNSEEN,
                new HasFlag("$forwarded"),
                new HasFlag(Flags.SEEN),
                new EmailFilter.ThreadHasFlag(Flags.FLAGGED, random.nextBoolean()),
                new Not(List.of(FLAGGED, new HasFlag("$forwarded"))),
                new Received(TimeRange.since(border)),
                new Received(TimeRange.until(border)));
        return all.get(random.nextInt(all.size()));
    }

    private List<EmailSort> order() {
        EmailSort arrival = new EmailSort(EmailSort.Property.RECEIVED_AT, "", random.nextBoolean());
        List<EmailSort> rest = random.nextInt(4) == 0 ? List.of(BY_SUBJECT, arrival) : List.of(arrival);
        return Stream.concat(Stream.generate(this::mark).limit(random.nextInt(4)), rest.stream())
                .toList();
    }

    private EmailSort mark() {
        List<EmailSort.Property> kinds = List.of(
                EmailSort.Property.HAS_FLAG,
                EmailSort.Property.SOME_IN_THREAD_HAVE_FLAG,
                EmailSort.Property.ALL_IN_THREAD_HAVE_FLAG);
        String flag = List.of(Flags.FLAGGED, Flags.SEEN, "$forwarded").get(random.nextInt(3));
        return new EmailSort(kinds.get(random.nextInt(kinds.size())), flag, random.nextBoolean());
    }

    /** The beginning of a result whose total nobody wants. */
    private List<Long> firstOf(EmailQuery.Question question, int most) {
        return read(question, run -> run.find(new Extent(Set.of(), most, false)))
                .emails()
                .view(Long::valueOf);
    }

    /** The result of reading and sorting all of so many messages. */
    private Stream<Long> sorted(EmailQuery.Question question, int messages) {
        return read(
                question,
                run -> run.among(LongStream.rangeClosed(1, messages).boxed().toList()))
                .stream();
    }

    private Instant date() {
        return Instant.ofEpochMilli(random.nextInt(-10, 10));
    }

    private Found run(EmailQuery.Question question, int most) {
        return read(question, run -> run.find(new Extent(Set.of(), most, true)));
    }

    private <T> T read(EmailQuery.Question question, Function<QueryRun, T> reading) {
        return query.run(ANNA, question, new Workspace(Allowance.UNBOUNDED), reading)
                .orElseThrow();
    }

    private void append(int number) {
        String text = "Subject: " + number % 25 + "\r\nReferences: <" + number % 25 + "@example.org>\r\n\r\n";
        var mail = new MailService.NewMail(node.spool(text.getBytes(StandardCharsets.US_ASCII)), Set.of(), date());
        assertThat(node.mail.append(ANNA, inbox, List.of(mail))).isInstanceOf(WriteResult.Done.class);
    }

    private void flag(MailboxId mailbox, UidSet uids, String flag) {
        assertThat(node.mail.store(ANNA, mailbox, uids, new FlagChange(FlagMode.ADD, Set.of(flag)), Optional.empty()))
                .isInstanceOf(WriteResult.Done.class);
    }
}
