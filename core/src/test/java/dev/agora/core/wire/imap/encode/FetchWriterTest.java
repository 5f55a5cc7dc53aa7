package dev.agora.core.wire.imap.encode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.content.MessageContent;
import dev.agora.core.wire.imap.decode.ImapParser;
import dev.agora.core.wire.imap.decode.ParseResult;
import dev.agora.core.wire.imap.decode.RawCommands;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** FETCH responses of whole messages, to the octet. */
class FetchWriterTest {
    private static String fetch(String message, String items) {
        byte[] bytes = Samples.bytes(message);
        ParseResult parsed = ImapParser.parse(RawCommands.ofLine("a FETCH 1 " + items), false);
        ImapCommand.Fetch fetch = (ImapCommand.Fetch) ((ParseResult.Parsed) parsed).command();
        Written out = new Written();
        boolean complete = new FetchWriter(out.writer)
                .fetch(
                        3,
                        Samples.row(7, bytes.length, "\\Seen"),
                        true,
                        fetch.items(),
                        Optional.of(MessageContent.of(MessageBytes.of(bytes))));
        String written = out.drain();
        if (!complete && written.isEmpty()) {
            return "no response";
        }
        assertThat(written).startsWith("* 3 FETCH (").endsWith(")\r\n");
        return (complete ? "" : "incomplete ") + written.substring(11, written.length() - 3);
    }

    @Test
    void writesItemsOfTheRow() {
        assertThat(fetch("x", "(UID FLAGS INTERNALDATE RFC822.SIZE MODSEQ EMAILID THREADID)"))
                .isEqualTo("UID 7 FLAGS (\\Seen \\Recent) INTERNALDATE \" 1-Feb-2026 11:00:00 +0000\" RFC822.SIZE 1 "
                        + "MODSEQ (4096) EMAILID (e9) THREADID (t8)");
    }

    /** RFC 9051 §9 date-year. A zone can move the first and the last day of the calendar out of it. */
    @Test
    void writesEveryYearWithFourDigits() {
        Written dates = new Written();

        dates.writer.internalDate(Instant.parse("9999-12-31T23:59:59-01:00"));
        dates.writer.internalDate(Instant.parse("0000-01-01T00:00:00+01:00"));

        assertThat(dates.drain()).isEqualTo("\"31-Dec-9999 23:59:59 +0000\"\" 1-Jan-0000 00:00:00 +0000\"");
    }

    @Test
    void writesTheEnvelope() {
        String jane = "((\"Doe, Jane\" NIL \"jane\" \"example.org\")(\"Bob\" NIL \"bob\" \"example.org\"))";
        assertThat(fetch(Samples.NESTED, "ENVELOPE"))
                .isEqualTo("ENVELOPE (\"Sun, 1 Feb 2026 12:00:00 +0100\" \"folded subject\" " + jane + " " + jane + " "
                        + jane
                        + " ((NIL NIL \"team\" NIL)(NIL NIL \"a\" \"x.org\")(\"B\" NIL \"b\" \"x.org\")(NIL NIL NIL NIL)"
                        + "(\"=?utf-8?q?J=C3=BCrgen?=\" NIL \"j\" \"x.org\")) NIL NIL NIL \"<1@x>\")");
    }

    /** RFC 2231 §3, §4.1, §6. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name*0=one; name*1=" two"; a=b   | "name" "one two" "a" "b"
            name*1*=%C3%A9; name*0*=utf-8''5 | "name*" "utf-8''5%C3%A9"
            name*0*=utf-8''%C3%A9; name*1=5% | "name*" "utf-8''%C3%A95%25"
            name=whole; name*0=in; name*1=2  | "name" "whole"
            name*1=late; a*x=b               | "name" "late" "a*x" "b"
            """)
    void joinsTheValueOfAParameterInPieces(String parameters, String written) {
        assertThat(fetch("Content-Type: text/plain; " + parameters + "\r\n\r\n", "BODY"))
                .contains("\"plain\" (" + written + ") NIL");
    }

    @Test
    void writesTheStructure() {
        String inner = "((\"TEXT\" \"PLAIN\" (\"CHARSET\" \"US-ASCII\") NIL NIL \"7BIT\" 3 1)"
                + "(\"text\" \"html\" NIL NIL NIL \"7BIT\" 10 1) \"alternative\")";
        String from = "((NIL NIL \"inner\" \"x.org\"))";
        String envelope = "(NIL \"inner\" " + from + " " + from + " " + from + " NIL NIL NIL NIL NIL)";
        assertThat(fetch(Samples.NESTED, "BODY"))
                .isEqualTo("BODY ((\"text\" \"plain\" (\"charset\" \"utf-8\") NIL NIL \"QUOTED-PRINTABLE\" 20 2)"
                        + "(\"message\" \"rfc822\" NIL NIL NIL \"7BIT\" 151 " + envelope + " " + inner
                        + " 12) \"mixed\")");
        assertThat(fetch(Samples.NESTED, "BODYSTRUCTURE"))
                .contains(
                        " 12 NIL (\"attachment\" (\"filename\" \"in.eml\")) NIL NIL) \"mixed\" (\"boundary\" \"b 1\") NIL NIL NIL)")
                .contains("\"alternative\" (\"boundary\" \"b2\") NIL NIL NIL)");
    }

    @Test
    void writesSectionsToTheOctet() {
        assertThat(fetch(Samples.NESTED, "BODY.PEEK[]"))
                .isEqualTo("BODY[] {" + Samples.NESTED.length() + "}\r\n" + Samples.NESTED);
        assertThat(fetch(Samples.NESTED, "BODY[1]")).isEqualTo("BODY[1] {20}\r\nGr=C3=BC=\r\n=C3=9Fe\r\n");
        assertThat(fetch(Samples.NESTED, "BODY[2.1]")).isEqualTo("BODY[2.1] {3}\r\none");
        assertThat(fetch(Samples.NESTED, "BODY[2.2]")).isEqualTo("BODY[2.2] {10}\r\n<p>two</p>");
        assertThat(fetch(Samples.NESTED, "BODY[2.2.MIME]"))
                .isEqualTo("BODY[2.2.MIME] {27}\r\nContent-Type: text/html\r\n\r\n");
        assertThat(fetch(Samples.NESTED, "BODY[2.HEADER.FIELDS (subject X)]"))
                .isEqualTo("BODY[2.HEADER.FIELDS (subject X)] {18}\r\nSubject: inner\r\n\r\n");
        assertThat(fetch(Samples.NESTED, "BODY[2.TEXT]<0.9>")).isEqualTo("BODY[2.TEXT]<0> {9}\r\n--b2\r\n\r\no");
        assertThat(fetch(Samples.NESTED, "BODY[2.HEADER]")).contains("BODY[2.HEADER] {87}\r\nFrom: inner");
        assertThat(fetch(Samples.NESTED, "BODY[HEADER.FIELDS.NOT (from to date message-id mime-version content-type)]"))
                .endsWith("{29}\r\nSubject: folded\r\n subject\r\n\r\n");
        assertThat(fetch(Samples.NESTED, "(BODY[3] BODY[2.3] BODY[1.1] BODY[1.HEADER])"))
                .isEqualTo("BODY[3] NIL BODY[2.3] NIL BODY[1.1] NIL BODY[1.HEADER] NIL");
        assertThat(fetch(Samples.NESTED, "(BINARY[1] BINARY.SIZE[1])"))
                .isEqualTo("BINARY[1] ~{9}\r\nGr\u00c3\u00bc\u00c3\u009fe\r\n BINARY.SIZE[1] 9");
    }

    @Test
    void writesMessagesWithoutBodyOrLineEnd() {
        assertThat(fetch("Subject: x\r\n\r\n", "(BODY[TEXT] BODY[1] RFC822.TEXT BODY)"))
                .isEqualTo(
                        "BODY[TEXT] {0}\r\n BODY[1] {0}\r\n RFC822.TEXT {0}\r\n BODY (\"TEXT\" \"PLAIN\" (\"CHARSET\" \"US-ASCII\") NIL NIL \"7BIT\" 0 0)");
        assertThat(fetch("Subject: x", "(RFC822.HEADER BODY[TEXT] BODY[HEADER.FIELDS (SUBJECT)])"))
                .isEqualTo(
                        "RFC822.HEADER {10}\r\nSubject: x BODY[TEXT] {0}\r\n BODY[HEADER.FIELDS (SUBJECT)] {12}\r\nSubject: x\r\n");
        assertThat(fetch("", "(RFC822 ENVELOPE BODY[HEADER])"))
                .isEqualTo("RFC822 {0}\r\n ENVELOPE (NIL NIL NIL NIL NIL NIL NIL NIL NIL NIL) BODY[HEADER] {0}\r\n");
        assertThat(fetch("A: b\n\nline\nlast", "(BODY[HEADER] BODY[TEXT] BODY)"))
                .isEqualTo(
                        "BODY[HEADER] {6}\r\nA: b\n\n BODY[TEXT] {9}\r\nline\nlast BODY (\"TEXT\" \"PLAIN\" (\"CHARSET\" \"US-ASCII\") NIL NIL \"7BIT\" 9 2)");
    }

    @Test
    void writesOctetsThatAreNotUtf8AsALiteral() {
        Written out = new Written();
        out.writer.utf8(true);

        new StructureWriter(out.writer)
                .envelope(MessageContent.of(MessageBytes.of(Samples.bytes("Subject: \u00fc\r\n\r\n")))
                        .envelope());

        assertThat(out.drain()).startsWith("(NIL {1}\r\n\u00fc NIL");
    }

    @Test
    void escapesQuotesAndBackslashes() {
        assertThat(fetch("Subject: say \"x\\\"\r\n\r\n", "ENVELOPE"))
                .startsWith("ENVELOPE (NIL \"say \\\"x\\\\\\\"\" NIL");
    }

    @Test
    void leavesOutBinaryOfAnUnknownEncoding() {
        assertThat(fetch("Content-Transfer-Encoding: x-foo\r\n\r\nx", "(BINARY[1] UID)"))
                .isEqualTo("incomplete UID 7");
    }

    /** RFC 9051 §9 msg-att has one item at least. */
    @Test
    void writesNoResponseWhenAllItemsAreLeftOut() {
        assertThat(fetch("Content-Transfer-Encoding: x-foo\r\n\r\nx", "(BINARY[1] BINARY.SIZE[1])"))
                .isEqualTo("no response");
    }

    @Test
    void sendsNulInBinaryOnly() {
        String message = "Content-Transfer-Encoding: binary\r\n\r\na\0b";
        String large = "\r\n" + "x".repeat(100_000) + "\0";

        assertThat(fetch(message, "(BODY[1] BODY[TEXT]<1.1> BINARY[1] BINARY.SIZE[1])"))
                .isEqualTo(
                        "BODY[1] {3}\r\na\u0080b BODY[TEXT]<1> {1}\r\n\u0080 BINARY[1] ~{3}\r\na\0b BINARY.SIZE[1] 3");
        assertThat(fetch(large, "BODY[]"))
                .isEqualTo("BODY[] {" + large.length() + "}\r\n" + large.replace('\0', '\u0080'));
        assertThat(fetch(large, "BINARY[]")).isEqualTo("BINARY[] ~{" + large.length() + "}\r\n" + large);
    }

    /** RFC 6858 §2; the characters of these messages are octets. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Subject: =?koi8-r?q?=E4?= Ã¤                          | "=?UTF-8?B?0JQgw6Q=?="
            Subject: ä                                            | "=?UTF-8?B?w6Q=?="
            Date: 1 Feb 2026 12:00 +0100 (ä)                      | ("1 Feb 2026 12:00 +0100 (?)"
            To: ä: a@b;                                           | ((NIL NIL "=?UTF-8?B?w6Q=?=" NIL)(NIL NIL "a" "b")
            To: a@faß.example                                     | "invalid" "internationalized-address.invalid"
            To: <@ä:a@b>                                          | ((NIL NIL "a" "b"))
            Content-Description: ä                                | NIL "=?UTF-8?B?w6Q=?=" "7BIT"
            Content-Type: a/ä; ä=b                                | ("a" "?" NIL NIL
            Content-Type: a/b; n*=koi8-r''ä%E4                    | ("n*" "utf-8''%D0%94%D0%94")
            Content-Type: a/b; n=ä; n*=utf-8''%C3%B6              | ("n*" "utf-8''%C3%B6")
            Content-Disposition: inline; filename*0=ä; filename*1=* | ("inline" ("filename*" "utf-8''%C3%A4%2A"))
            """)
    void downgradesFieldsThatAreNotAscii(String field, String expected) {
        assertThat(fetch(field + "\r\n\r\n", "(ENVELOPE BODYSTRUCTURE)")).contains(expected);
    }

    @Test
    void downgradesALongSubjectToWordsOfWholeCharacters() {
        String subject = "a" + "\uD83D\uDE00ä".repeat(3000);
        String octets = new String(subject.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

        String envelope = fetch("Subject: " + octets + "\r\n\r\n", "ENVELOPE");

        List<String> words = Pattern.compile("=\\?\\S+")
                .matcher(envelope)
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(words).allMatch(word -> word.length() <= 75);
        assertThat(words.stream().map(DecodedText::ofHeader).collect(Collectors.joining()))
                .isEqualTo(subject);
    }

    /** RFC 3501 §9 has an envelope in body-type-msg for message/rfc822 only. */
    @Test
    void describesAGlobalMessageAsAPlainPartWithoutUtf8() {
        assertThat(fetch("Content-Type: message/global\r\n\r\nSubject: a\r\n\r\n", "BODY"))
                .isEqualTo("BODY (\"message\" \"global\" NIL NIL NIL \"7BIT\" 14)");
    }

    @Test
    void keepsLargeBodiesAsViews() {
        String large = "A: b\r\n\r\n" + "x".repeat(100_000);
        assertThat(fetch(large, "(BODY[] BODY[TEXT]<99990.100>)"))
                .isEqualTo("BODY[] {100008}\r\n" + large + " BODY[TEXT]<99990> {10}\r\nxxxxxxxxxx");
    }

    @Test
    void boundsDeepWideAndCrowdedMessages() {
        StringBuilder deep = new StringBuilder();
        for (int level = 0; level < 500; level++) {
            deep.append("Content-Type: multipart/mixed; boundary=b")
                    .append(level)
                    .append("\r\n\r\n--b")
                    .append(level)
                    .append("\r\n");
        }
        assertThat(fetch(deep.toString(), "BODYSTRUCTURE")).contains("\"APPLICATION\" \"OCTET-STREAM\"");
        assertThat(fetch("Content-Type: message/rfc822\r\n\r\n".repeat(500), "BODYSTRUCTURE"))
                .hasSizeLessThan(20_000);
        assertThat(fetch(
                        "Content-Type: multipart/mixed; boundary=x\r\n\r\n" + "--x\r\n\r\n\r\n".repeat(100_000),
                        "BODY"))
                .hasSizeLessThan(200_000);
        assertThat(fetch("To: " + "a@b,".repeat(1_000_000) + "\r\n\r\n", "ENVELOPE"))
                .hasSizeLessThan(200_000);
    }

    @Test
    void neverThrowsForRandomMessages() {
        Random random = new Random(5);
        String items =
                "(ENVELOPE BODYSTRUCTURE BODY[1.MIME] BODY[2.1] BODY[2.HEADER] BINARY[1] BODY[HEADER.FIELDS (TO)])";
        byte[] sample = Samples.bytes(Samples.NESTED);
        for (int round = 0; round < 20_000; round++) {
            byte[] changed = sample.clone();
            for (int changes = random.nextInt(12); changes >= 0; changes--) {
                changed[random.nextInt(changed.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : "\r\n:;\"(<,- =".charAt(random.nextInt(11)));
            }
            int length = random.nextInt(changed.length + 1);
            assertThat(fetch(new String(changed, 0, length, StandardCharsets.ISO_8859_1), items))
                    .contains("ENVELOPE");
            assertThat(fetch(new String(changed, StandardCharsets.ISO_8859_1), "(ENVELOPE BODYSTRUCTURE)"))
                    .isASCII();
        }
    }
}
