package dev.agora.core.wire.imap.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.agora.core.mime.Address;
import dev.agora.core.mime.BaseSubject;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.Uid;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.wire.imap.command.ThreadAlgorithm;
import dev.agora.core.wire.imap.encode.ImapWriter;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Threads by references and by subject: RFC 5256 §2.1, §3. */
class ThreadingTest {
    @ParameterizedTest
    @CsvSource({
        "lunch, lunch, false",
        "'Re: lunch', lunch, true",
        "'RE :  FW: Fwd: lunch  (fwd) (FWD)', lunch, true",
        "'[list] Re: [list] lunch', lunch, true",
        "'Re[2]: lunch', lunch, true",
        "'[list] lunch', lunch, false",
        "'[all of it]', '[all of it]', false",
        "'[Fwd: Re: lunch]', lunch, true",
        "'regarding: lunch', 'regarding: lunch', false"
    })
    void takesAwayWhatMailProgramsPutAroundASubject(String subject, String base, boolean isReply) {
        assertThat(BaseSubject.of(subject)).isEqualTo(new BaseSubject(base, isReply));
    }

    @Test
    void ordersAnAddressInUtf8ByItsLetters() {
        String octets = new String("\u00f6z@x".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

        assertThat(SortFields.mailbox(Address.list(octets))).isBetween("O", "P");
    }

    @Test
    void keepsAnswersToAMessageThatIsNotThereTogether() {
        String threads = threads(List.of(
                message(1, "one", "<1@x>", "<0@x>"), message(2, "two", "<2@x>", "<0@x>"), message(3, "two", "", "")));

        assertThat(threads).isEqualTo("((1)(2))(3)");
    }

    /** RFC 5256 §3: quotes in a message-id do not count. */
    @Test
    void linksIdsThatDifferOnlyInTheirQuotes() {
        String threads = threads(List.of(
                message(1, "one", "<\"1\"@x>", ""),
                message(2, "two", "<2@x>", "<1@x>"),
                message(3, "three", "<3@x>", "<\"2\"@x>")));

        assertThat(threads).isEqualTo("(1 2 3)");
    }

    /** RFC 5256 §3, step 1.B: what a later message says of the one without references does not count. */
    @Test
    void putsAMessageWithoutReferencesUnderNone() {
        String threads = threads(List.of(
                message(1, "one", "<3@x>", "<1@x> <2@x>"),
                message(2, "two", "<2@x>", ""),
                message(3, "three", "<1@x>", "")));

        assertThat(threads).isEqualTo("(2 1)(3)");
    }

    @Test
    void joinsThreadsOfOneSubjectButNotOfNone() {
        String threads = threads(List.of(
                message(1, "Re: lunch", "<1@x>", ""),
                message(2, "lunch", "<2@x>", ""),
                message(3, "lunch", "<3@x>", ""),
                message(4, "", "<4@x>", ""),
                message(5, "", "<5@x>", "")));

        assertThat(threads).isEqualTo("((2 1)(3))(4)(5)");
    }

    @Test
    void survivesReferencesInCirclesAndShowsEachMessageOnce() {
        Random random = new Random(7);
        for (int round = 0; round < 300; round++) {
            int count = 1 + random.nextInt(12);
            List<Member> members = new ArrayList<>();
            for (int number = 1; number <= count; number++) {
                StringBuilder references = new StringBuilder();
                for (int reference = random.nextInt(4); reference > 0; reference--) {
                    references.append("<").append(random.nextInt(count + 2)).append("@x>");
                }
                String subject = random.nextBoolean() ? "a" : random.nextBoolean() ? "re: a" : "b" + number;
                members.add(message(number, subject, "<" + random.nextInt(count + 2) + "@x>", references.toString()));
            }
            assertThat(Pattern.compile("[0-9]+")
                            .matcher(threads(members))
                            .results()
                            .map(number -> Long.valueOf(number.group())))
                    .as("round " + round)
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.rangeClosed(1, count).boxed().toList());
        }
    }

    @Test
    void followsALongTalkWithoutCallingItself() {
        List<Member> members = new ArrayList<>();
        for (int number = 1; number <= 20_000; number++) {
            members.add(message(number, "talk", "<" + number + "@x>", "<" + (number - 1) + "@x>"));
        }

        assertThat(threads(members)).startsWith("(1 2 3 ").endsWith(" 20000)").containsOnlyOnce("(");
    }

    /** A stranger can send such mail. Each circle was found by a walk along the whole chain: ten billion steps. */
    @Test
    void findsCirclesInALongChainInBoundedTime() {
        Threading threading = new Threading(ThreadAlgorithm.REFERENCES, new Workspace(Allowance.UNBOUNDED));
        List<String> circles = Collections.nCopies(50, List.of("200000", "0")).stream()
                .flatMap(List::stream)
                .toList();

        assertTimeoutPreemptively(Duration.ofSeconds(15), () -> {
            for (int number = 1; number <= 3000; number++) {
                List<String> references = number > 2000
                        ? circles
                        : IntStream.rangeClosed(100 * (number - 1), 100 * number)
                                .mapToObj(Integer::toString)
                                .toList();
                add(threading, number, new SortFields("", false, Instant.EPOCH, "", references));
            }
        });
    }

    @Test
    void keepsAHundredOctetsOfAMessageHoweverLongItsIdsAre() {
        Room room = Room.ofUsers(1 << 30);
        Threading threading = new Threading(ThreadAlgorithm.REFERENCES, new Workspace(room.of("anna")));
        String id = "x".repeat(200);

        for (int number = 1; number <= 50_000; number++) {
            add(
                    threading,
                    number,
                    new SortFields(id + number, false, Instant.EPOCH, id + number, List.of(id + number / 2)));
        }

        assertThat(threading.threads().number(2)).isEqualTo(1);
        assertThat(room.taken()).isBetween(50_000 * 50L, 50_000 * 100L);
    }

    private static void add(Threading threading, long number, SortFields fields) {
        threading.add(number, new Fingerprints(1).of(new Uid(number), fields));
    }

    private record Member(long number, SortFields fields) {}

    private static Member message(long number, String subject, String id, String references) {
        String text = "Subject: " + subject + "\r\nMessage-ID: " + id + "\r\nReferences: " + references + "\r\n\r\n";
        return new Member(
                number,
                SortFields.of(
                        new EncodedSummary(Summary.of(MessageBytes.of(text.getBytes(StandardCharsets.US_ASCII)))
                                .encode()),
                        Instant.ofEpochSecond(number)));
    }

    /** The threads by references, as THREAD answers them. */
    private static String threads(List<Member> members) {
        Threading threading = new Threading(ThreadAlgorithm.REFERENCES, new Workspace(Allowance.UNBOUNDED));
        members.forEach(member -> add(threading, member.number, member.fields));
        StringBuilder text = new StringBuilder();
        Consumer<ByteBuffer> sink = bytes -> text.append(StandardCharsets.US_ASCII.decode(bytes));
        ImapWriter out = new ImapWriter(sink);
        new MailboxWriter(out).threads(threading.threads());
        out.drain().forEach(sink);
        return text.substring("* THREAD ".length()).strip();
    }
}
