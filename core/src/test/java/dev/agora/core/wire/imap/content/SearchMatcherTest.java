package dev.agora.core.wire.imap.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.TextHits;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.Octets;
import dev.agora.core.wire.imap.decode.ImapParser;
import dev.agora.core.wire.imap.decode.ParseResult;
import dev.agora.core.wire.imap.decode.RawCommand;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searching one message: number 5 of 8, UID 50. */
class SearchMatcherTest {
    private static final String MESSAGE = String.join(
            "\r\n",
            "From: =?utf-8?q?J=C3=BCrgen?= <juergen@example.org>",
            "To: bob@example.org",
            "Subject: =?iso-8859-1*de?Q?Gr=FC=DFe?=",
            " =?utf-8?b?IGF1cyBLw7Zsbg==?=",
            "Date: Sat, 31 Jan 2026 23:30:00 -0500",
            "X-Empty:",
            "Cc:",
            "Bcc: friends:;",
            "Comments: folded with",
            "\ta tab",
            "Content-Type: multipart/mixed; boundary=b",
            "",
            "--b",
            "Content-Type: text/plain; charset=iso-8859-1",
            "Content-Transfer-Encoding: quoted-printable",
            "",
            "Caf=E9 au la=",
            "it",
            "--b",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Transfer-Encoding: base64",
            "",
            "w5xiZXJyYXNjaHVuZw==",
            "--b",
            "Content-Type: application/pdf",
            "",
            "hidden",
            "--b",
            "Content-Type: message/global",
            "Content-Transfer-Encoding: base64",
            "Content-Description: old letter",
            "",
            "QTogYg0KDQpmb3J3YXJkZWQ=",
            "--b--");

    private final AtomicInteger loads = new AtomicInteger();

    private boolean matches(String keys) {
        return matches(keys, () -> MessageContent.of(MessageBytes.of(MESSAGE.getBytes(StandardCharsets.ISO_8859_1))));
    }

    private boolean matches(String keys, Supplier<MessageContent> content) {
        RawCommand raw = new RawCommand(
                List.of(Octets.owning(("a SEARCH " + keys).getBytes(StandardCharsets.UTF_8))), List.of());
        ParseResult result = ImapParser.parse(raw, false);
        assertThat(result).as(keys).isInstanceOf(ParseResult.Parsed.class);
        ImapCommand.Search search = (ImapCommand.Search) ((ParseResult.Parsed) result).command();
        MessageRow row = new MessageRow(
                new Uid(50),
                new EmailId(9),
                new ThreadId(8),
                new Position(4096),
                new TreeSet<>(List.of("\\Seen", "$Work")),
                Instant.parse("2026-02-01T11:00:00Z"),
                Instant.parse("2026-02-01T11:30:00Z"),
                1000,
                new MessageRow.Source(BlobId.of(new byte[BlobId.BYTES]), new byte[0]));
        SearchContext context = new SearchContext(
                8,
                80,
                Instant.parse("2026-02-01T12:00:00Z"),
                uid -> true,
                uid -> uid.value() == 50,
                _ -> TextHits.UNKNOWN);
        return new SearchMatcher(search.key(), context, new Workspace(Allowance.UNBOUNDED)).matches(5, row, () -> {
            loads.incrementAndGet();
            return content.get();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALL",
                "SEEN",
                "UNDELETED",
                "KEYWORD $work",
                "UNKEYWORD $Home",
                "RECENT",
                "NOT NEW",
                "NOT OLD",
                "5",
                "1:5",
                "*:3",
                "UID 50",
                "UID 40:*",
                "$",
                "ON 1-Feb-2026",
                "SINCE 1-Feb-2026",
                "BEFORE 2-Feb-2026",
                "SENTON 31-Jan-2026",
                "SENTBEFORE 1-Feb-2026",
                "LARGER 999",
                "SMALLER 1001",
                "MODSEQ 4096",
                "OLDER 3600",
                "YOUNGER 3600",
                "EMAILID e9",
                "FROM \"jürgen\"",
                "FROM EXAMPLE.org",
                "TO bob",
                "SUBJECT \"GRÜßE AUS köln\"",
                "HEADER x-empty \"\"",
                "BODY \"café AU lait\"",
                "BODY \"überraschung\"",
                "HEADER Cc \"\"",
                "BCC \"friends:\"",
                "HEADER Comments \"with a tab\"",
                "TEXT \"with a tab\"",
                "TEXT \"with \t  a tab\"",
                "TEXT \"old letter\"",
                "BODY forwarded",
                "TEXT bob TEXT \"café\"",
                "OR DELETED SEEN",
                "(SEEN NOT DELETED) FROM juergen"
            })
    void findsTheMessage(String keys) {
        assertThat(matches(keys)).as(keys).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NOT ALL",
                "UNSEEN",
                "DELETED",
                "NEW",
                "OLD",
                "4",
                "6:8",
                "*",
                "UID 51:*",
                "NOT $",
                "ON 31-Jan-2026",
                "BEFORE 1-Feb-2026",
                "SENTSINCE 1-Feb-2026",
                "LARGER 1000",
                "SMALLER 1000",
                "MODSEQ 4097",
                "OLDER 3601",
                "YOUNGER 3599",
                "EMAILID e8",
                "CC bob",
                "HEADER x-none \"\"",
                "HEADER Sender \"\"",
                "BCC \"@\"",
                "BODY \"old letter\"",
                "BODY hidden",
                "BODY bob",
                "SEEN DELETED",
                "OR DELETED DRAFT",
                "THREADID t1"
            })
    void passesOverTheMessage(String keys) {
        assertThat(matches(keys)).as(keys).isFalse();
    }

    /** The small form of a capital sigma depends on whether a word ends there. */
    @ParameterizedTest
    @ValueSource(strings = {"SUBJECT \"ΛΟΓΑΡΙΑΣ\"", "SUBJECT \"τησ\"", "BODY \"ΛΟΓΑΡΙΑΣ\""})
    void takesBothSmallSigmasForOneLetter(String keys) {
        byte[] greek = "Subject: ΛΟΓΑΡΙΑΣΜΟΣ της\r\n\r\nΛΟΓΑΡΙΑΣΜΟΣ".getBytes(StandardCharsets.UTF_8);

        assertThat(matches(keys, () -> MessageContent.of(MessageBytes.of(greek))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUBJECT \"kündigung\"", "BODY \"fu\u0308r\"", "TEXT \"KÜND\""})
    void takesBothNormalFormsForOneText(String keys) {
        byte[] message = "Subject: Ku\u0308ndigung\r\n\r\nfür".getBytes(StandardCharsets.UTF_8);

        assertThat(matches(keys, () -> MessageContent.of(MessageBytes.of(message))))
                .isTrue();
    }

    @Test
    void loadsTheMessageOnlyWhenAKeyNeedsIt() {
        matches("UNSEEN FROM bob");
        assertThat(loads).hasValue(0);
        matches("FROM juergen TO bob BODY caf");
        assertThat(loads).hasValue(1);
    }

    @Test
    void looksIntoTheSummaryForWhatTheEnvelopeHas() {
        Summary summary = Summary.of(MessageBytes.of(MESSAGE.getBytes(StandardCharsets.ISO_8859_1)));
        MessageContent content = MessageContent.of(new EncodedSummary(summary.encode()), () -> {
            throw new IllegalStateException("the message's bytes were asked for");
        });

        assertThat(matches(
                        "FROM \"jürgen <juergen@\" TO bob NOT CC bob SUBJECT \"köln\" SENTON 31-Jan-2026",
                        () -> content))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "'juergen@example.org', true, 0",
        "'subject: grüße aus', true, 0",
        "'with a tab', true, 1",
        "'überraschung', true, 1",
        "'nowhere', false, 1",
        "'friends:;\ncomments', true, 1",
        "'friends:;\ncontent-type', false, 1"
    })
    void readsTheMessageOnlyForATextThatItsListedFieldsLack(String text, boolean isThere, int reads) {
        MessageBytes message = MessageBytes.of(MESSAGE.getBytes(StandardCharsets.ISO_8859_1));
        EncodedSummary summary = new EncodedSummary(Summary.of(message).encodeWithListedFields(message));
        MessageContent content = MessageContent.of(summary, () -> {
            loads.incrementAndGet();
            return message;
        });

        assertThat(new SearchText(content).contains(SearchText.Wanted.of(text))).isEqualTo(isThere);
        assertThat(loads).hasValue(reads);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "html\r\n\r\n<p>annual\r\n  report</p>",
                "html\r\n\r\nannual&nbsp;report",
                "html\r\n\r\nannual re&shy;port",
                "plain; format=flowed\r\n\r\nannual \r\nreport"
            })
    void findsAPhraseAsAReaderSeesIt(String rest) {
        byte[] message = ("Content-Type: text/" + rest).getBytes(StandardCharsets.UTF_8);

        assertThat(matches("BODY \"annual report\"", () -> MessageContent.of(MessageBytes.of(message))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUBJECT \"sipariş\"", "BODY istanbul"})
    void takesTheDottedCapitalForAnI(String keys) {
        byte[] message = "Subject: SİPARİŞ\r\n\r\nİstanbul".getBytes(StandardCharsets.UTF_8);

        assertThat(matches(keys, () -> MessageContent.of(MessageBytes.of(message))))
                .isTrue();
    }
}
