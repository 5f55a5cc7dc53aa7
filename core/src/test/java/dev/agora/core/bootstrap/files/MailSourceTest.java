package dev.agora.core.bootstrap.files;

import static dev.agora.core.bootstrap.files.SourceNotes.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that other software wrote. */
class MailSourceTest {
    private static final String FROM = "From a@b Thu Jan  1 10:00:00 2026\n";
    private static final String DATED = " [] 2026-01-01T10:00:00Z ";
    private static final String EARLY = " [] 1970-01-01T00:00:01Z ";

    @TempDir
    private Path home = Path.of("");

    private List<String> mbox(String text) throws IOException {
        Path file = Files.writeString(home.resolve("mail"), text, StandardCharsets.ISO_8859_1);
        return read(MailSource.mbox(file));
    }

    @Test
    void readsFlagsOfMuttDovecotAndThunderbird() throws IOException {
        assertThat(mbox("""
                        From ann@example.org Thu Jan  1 10:00:00 2026
                        Subject: mutt
                        Status: RO
                        X-Status: AF
                        X-Keywords: one two                 \s

                        a
                        From - Thu Jan  1 10:00:00 2026
                        X-Mozilla-Status: 1005
                        X-Mozilla-Status2: 00000000
                        Subject: Thunderbird
                        """))
                .containsExactly(
                        "[INBOX] [\\Seen, \\Answered, \\Flagged, one, two] 2026-01-01T10:00:00Z Subject: mutt\r\n\r\na\r\n",
                        "[INBOX] [\\Seen, \\Flagged, $Forwarded] 2026-01-01T10:00:00Z Subject: Thunderbird\r\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"RT|[\\Seen]", "RGC|[\\Seen, \\Flagged]", "UFC|[$Forwarded]", "FT|[\\Flagged, \\Draft]"})
    void tellsTheLettersOfKMailFromThoseOfOthers(String letters, String flags) throws IOException {
        assertThat(mbox(FROM + "A: b\nX-Status: " + letters + "\n"))
                .singleElement()
                .asString()
                .startsWith("[INBOX] " + flags);
    }

    @Test
    void refusesAMaildirWhoseNamesAShareHasShortened() throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("cur")).resolve("1K2F9A~Q"), "A: b\n");

        assertThatIOException().isThrownBy(() -> MailSource.maildir(home)).withMessageContaining("flags are lost");
    }

    @Test
    void takesNoFlagsFromAStatusThatTheSenderWrote() throws IOException {
        assertThat(mbox(FROM + "X-Mozilla-Status: 0000\nStatus: Delivered\nX-Status: REFUSED\n"))
                .containsExactly("[INBOX]" + DATED + "Status: Delivered\r\nX-Status: REFUSED\r\n");
        assertThat(mbox(FROM + "Status: DRAFT\nStatus: RO\r\nX-Status: F   \n"))
                .containsExactly("[INBOX] [\\Seen, \\Flagged] 2026-01-01T10:00:00Z Status: DRAFT\r\n");
    }

    @Test
    void keepsTheIndentedFirstLineOfAnExportedMessage() throws IOException {
        assertThat(mbox(FROM + MboxHeader.lines(List.of()) + " some words\nA: b\n"))
                .containsExactly("[INBOX]" + DATED + " some words\r\nA: b\r\n");
    }

    @Test
    void readsLinesLongerThanAnyBufferAndBothLineEnds() throws IOException {
        String line = "x".repeat(200_000);
        String from = "From a@b Thu Jan  1 10:00:00 2026";

        List<String> read =
                mbox(from + "\r\nSubject: a\r\n\r\n" + line + "\r\n\r\n" + from + "\nSubject: b\n\n" + line);

        assertThat(read)
                .containsExactly(
                        "[INBOX] [] 2026-01-01T10:00:00Z Subject: a\r\n\r\n" + line + "\r\n",
                        "[INBOX] [] 2026-01-01T10:00:00Z Subject: b\r\n\r\n" + line,
                        "left out: the mbox ends within a line, so it may be cut off; the message at offset 200053 is stored, and may lack its end");
    }

    @Test
    void tellsOfWhatIsNoMessage() throws IOException {
        assertThat(mbox("")).containsExactly("mailbox INBOX");
        assertThat(mbox("just text\n")).containsExactly("left out: no line 'From SENDER DATE' begins a message here");
        assertThat(mbox("From a@b Thu Feb 31 10:00:00 2026\nSubject: a\n"))
                .containsExactly("[INBOX] [] no date Subject: a\r\n");
        assertThat(mbox("From a@b Thu Jan  1 10:00:00 2026\n")).containsExactly("left out: the message is empty");
    }

    @Test
    void readsFoldersKeywordsAndNamesOfAMaildir() throws IOException {
        Path folder = home.resolve("Maildir/.B&APw-ro.Ablage");
        Files.createDirectories(home.resolve("Maildir/cur"));
        Files.createDirectories(home.resolve("Maildir/new"));
        Files.createDirectories(folder.resolve("cur"));
        Files.writeString(folder.resolve("dovecot-keywords"), "0 $Junk\n2 later\n");
        Files.writeString(folder.resolve("cur/2.x:2,FSac"), "Subject: b\n");
        Files.writeString(home.resolve("Maildir/new/1.x"), "Subject: a\n");
        for (String file : List.of("Maildir/.B&APw-ro.Ablage/cur/2.x:2,FSac", "Maildir/new/1.x")) {
            Files.setLastModifiedTime(home.resolve(file), FileTime.from(Instant.ofEpochSecond(1)));
        }

        assertThat(read(MailSource.maildir(home.resolve("Maildir"))))
                .containsExactly(
                        "mailbox INBOX",
                        "[INBOX] [] 1970-01-01T00:00:01Z Subject: a\r\n",
                        "mailbox Büro/Ablage",
                        "[Büro/Ablage] [\\Flagged, \\Seen, $Junk, later] 1970-01-01T00:00:01Z Subject: b\r\n");
    }

    @Test
    void knowsItsOwnSeparatorAtBothEndsOfTheCalendar() {
        assertThat(MboxSeparator.date(MboxSeparator.line(Instant.parse("9999-12-31T23:59:59-01:00"))))
                .contains(Instant.parse("9999-12-31T23:59:59Z"));
        assertThat(MboxSeparator.date(MboxSeparator.line(Instant.parse("0000-01-01T00:00:00+01:00"))))
                .contains(Instant.parse("0000-01-01T00:00:00Z"));
    }

    @Test
    void writesNamesAndDatesThatOtherProgramsRead() {
        assertThat(FolderNames.ofMaildir("a.b/ü")).isEqualTo(".a\\2eb.&APw-");
        assertThat(FolderNames.ofMbox("../a.b/c.sbd")).isEqualTo("&AC4-./a.b/c&AC4-sbd.mbox");
        assertThat(MboxSeparator.line(Instant.EPOCH)).isEqualTo("From MAILER-DAEMON Thu Jan  1 00:00:00 1970\n");
    }

    private void put(String name, String text) throws IOException {
        put(name, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** The name is a URI's path, so that it can have any bytes in any locale. */
    private void put(String name, byte[] bytes) throws IOException {
        Path file = Path.of(URI.create(home.toUri() + name));
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.write(file, bytes), FileTime.fromMillis(1000));
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        }
        return packed.toByteArray();
    }

    private static byte[] cut(byte[] bytes) {
        return Arrays.copyOf(bytes, bytes.length - 4);
    }

    private List<String> maildir() throws IOException {
        return read(MailSource.maildir(home.resolve("M"))).stream()
                .filter(line -> !line.startsWith("mailbox "))
                .toList();
    }

    @Test
    void readsFoldersWithinFolders() throws IOException {
        for (String folder : List.of("Inbox/cur", "v1.2/cur", "a/b/new", "a/new/cur", "a/.c/cur", ".x%5C2ey/cur")) {
            put("M/" + folder + "/1", "A: b");
        }

        assertThat(maildir())
                .map(line -> line.replace(EARLY + "A: b", ""))
                .containsExactlyInAnyOrder("[INBOX]", "[v1.2]", "[a/b]", "[a/new]", "[a/c]", "[x.y]");
        assertThatThrownBy(() -> MailSource.maildir(home)).hasMessageContaining("is no Maildir");
    }

    @Test
    void readsNamesOfFoldersInAnyEncoding() throws IOException {
        for (String folder : List.of("", ".B%C3%BCro+1/", ".Entw%FCrfe/", ".Cafe%CC%81/")) {
            put("M/" + folder + "cur/1", "A: b");
        }

        assertThat(maildir())
                .map(line -> line.replace(EARLY + "A: b", ""))
                .containsExactlyInAnyOrder("[INBOX]", "[Büro+1]", "[Entwürfe]", "[Café]");
    }

    /** Windows allows no colon, so programs that copy files put something else in its place. */
    @Test
    void readsFlagsWhateverStandsForTheColon() {
        for (String colon : List.of(":", ";", "_", "%3A", "\uF022", "\uF03A")) {
            assertThat(MaildirFlags.none().of("1.host,S=12,W=14" + colon + "2,FS"))
                    .as(colon)
                    .containsExactly("\\Flagged", "\\Seen");
        }
        assertThat(MaildirFlags.none().of("1.mail_2,S=12")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1:2,F.gz", "1:2,F.eml", "1:2,F,S=5"})
    void takesNoFlagsFromWhatFollowsThemInAName(String name) throws IOException {
        put("M/cur/" + name, "A: b");
        put("M/dovecot-keywords", "4 Work\n6 Junk\n");

        assertThat(maildir()).containsExactly("[INBOX] [\\Flagged] 1970-01-01T00:00:01Z A: b");
    }

    @Test
    void unpacksGzipAndTellsOfEachFileThatIsNoMail() throws IOException {
        put("M/cur/1,S=5,W=6!2,S", gzip("A: b\n"));
        put("M/cur/2", cut(gzip("A: b\n")));
        put("M/cur/3", "(\u00b5/\u00fd and so on");
        put("M/cur/4", "");
        put("M/cur/5/directory", "");
        put("M/cur/6", "A: c");
        put("M/courierimapkeywords/:list", "work\n\n6:0\n");

        assertThat(maildir())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("left out: Courier's keywords"),
                        line -> assertThat(line).isEqualTo("[INBOX] [\\Seen] 1970-01-01T00:00:01Z A: b\r\n"),
                        line -> assertThat(line).startsWith("left out: it cannot be read"),
                        line -> assertThat(line).contains("left out", "zstd", "doveadm backup"),
                        line -> assertThat(line).isEqualTo("left out: it is empty"),
                        line -> assertThat(line).isEqualTo("left out: it is no file"),
                        line -> assertThat(line).endsWith("A: c"));
    }

    @Test
    void followsLinksButNeverUpwards() throws IOException {
        put("M/cur/1", "A: own");
        put("archive/cur/1", "A: linked");
        put("neighbour/cur/1", "A: private");
        Files.createSymbolicLink(home.resolve("M/.Old"), home.resolve("archive"));
        Files.createSymbolicLink(home.resolve("M/.INBOX"), Path.of("."));
        Files.createSymbolicLink(home.resolve("M/up"), Path.of(".."));
        Files.createSymbolicLink(home.resolve("M/.Unmounted"), home.resolve("nowhere"));

        assertThat(maildir())
                .containsExactly(
                        "left out: it is a link that leads nowhere",
                        "[INBOX]" + EARLY + "A: own",
                        "[Old]" + EARLY + "A: linked");
    }

    @Test
    void takesALinkedFolderOnceAndNoMaildirOfAnotherUser() throws IOException {
        put("M/cur/1", "A: own");
        put("M/.Sent/cur/1", "A: sent");
        put("M/example.org/bob/.Drafts/cur/1", "A: private");
        put("M/example.org/bob/dovecot-uidvalidity", "1");
        Files.createSymbolicLink(home.resolve("M/.Sent Items"), Path.of(".Sent"));
        Files.createSymbolicLink(home.resolve("M/.bob@example_org"), Path.of("example.org/bob"));

        assertThat(maildir())
                .containsExactly(
                        "left out: it is a Maildir of its own, perhaps another user's: import it by itself",
                        "[INBOX]" + EARLY + "A: own",
                        "[Sent]" + EARLY + "A: sent");
    }

    @Test
    void followsNoLinkOfAUserToAnotherUsersFiles() throws IOException {
        put("M/cur/1", "A: own");
        put("boxes/inbox", FROM + "A: own\n");
        link("M/cur/2", "/etc/passwd");
        link("M/new", "/etc");
        link("M/.Other", "/etc");
        link("boxes/other", "/etc/passwd");
        String foreign = "left out: it is a link to what another user owns";

        assertThat(maildir()).containsExactly(foreign, foreign, "[INBOX]" + EARLY + "A: own", foreign);
        assertThat(read(MailSource.mbox(home.resolve("boxes")))).hasSize(2).contains(foreign);
        assertThatThrownBy(() -> MailSource.mbox(home.resolve("boxes/other"))).hasMessageContaining("another user");
        assertThatThrownBy(() -> MailSource.mbox(home.resolve("M/.Other/passwd")))
                .hasMessageContaining("another user");
    }

    @Test
    void readsNoKeywordsThroughALinkToAnotherUsersFile() throws IOException {
        put("M/cur/1:2,a", "A: own");
        link("M/dovecot-keywords", "/etc");

        assertThat(maildir())
                .containsExactlyInAnyOrder(
                        "left out: it is a link to what another user owns", "[INBOX]" + EARLY + "A: own");
    }

    @Test
    void readsNewMailBesideAFolderCalledNew() throws IOException {
        put("M/cur/1", "A: old");
        put("M/new/2", "A: new");
        put("M/new/dovecot-uidlist", "3 V1 N2");
        put("M/new/cur/3", "A: below");

        assertThat(maildir())
                .hasSize(3)
                .anyMatch(message -> message.startsWith("[INBOX]") && message.endsWith("A: new"));
    }

    @Test
    void readsTheFirstKeywordBehindAByteOrderMark() throws IOException {
        put("M/cur/1:2,a", "A: own");
        Files.writeString(home.resolve("M/dovecot-keywords"), "\uFEFF0 work\r\n");

        assertThat(maildir()).singleElement().asString().contains("[work]");
    }

    /** Makes a link that does not belong to root, whoever runs the test. */
    private void link(String name, String target) throws IOException {
        Path link = Files.createSymbolicLink(home.resolve(name), Path.of(target));
        if (Files.getOwner(home).getName().equals("root")) {
            Files.setAttribute(link, "unix:uid", 1000, LinkOption.NOFOLLOW_LINKS);
        }
    }

    @Test
    void takesABodyOfKnownLengthAsItStands() throws IOException {
        String body = "x".repeat(200_000) + "\n>From me\n\n" + FROM + "Date: inner\n";
        String message = FROM + "A: b\nX-IMAPbase: 1 2\nX-UID: 1\nContent-Length: " + body.length() + "\n\n" + body;

        assertThat(mbox(message + "\n" + message))
                .hasSize(2)
                .containsOnly("[INBOX]" + DATED + ("A: b\n\n" + body).replace("\n", "\r\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "20", "5000", "99999999999", "-1"})
    void ignoresALengthThatLeadsToNoMessage(String length) throws IOException {
        assertThat(mbox(FROM + "A: b\nContent-Length: " + length + "\n\n>From me\n\n" + FROM + "A: c\n"))
                .containsExactly("[INBOX]" + DATED + "A: b\r\n\r\nFrom me\r\n", "[INBOX]" + DATED + "A: c\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A word ", "A line\n"})
    void ignoresALengthThatLeadsToTheWordFromInALaterMessage(String text) throws IOException {
        String skipped = "first\n\n" + FROM + "A: c\n\n" + text;

        assertThat(mbox(FROM + "A: b\nContent-Length: " + skipped.length() + "\n\n" + skipped + "From me\n"))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"From ", "From - ", "From a@b Thu, 1 Jan 2026 10:00:00 +0000", "From a@b 2026-01-01"})
    void findsMessagesBehindSeparatorsWithOtherDates(String separator) throws IOException {
        String message = "To: a\n b\nDate: c\n\nFrom here on\nNote: prose\n";

        assertThat(mbox(separator + "\n" + message + "\n" + separator + "\n" + message))
                .hasSize(2)
                .containsOnly("[INBOX] [] no date " + message.replace("\n", "\r\n"));
    }

    @Test
    void passesOverWhatBelongsToTheFile() throws IOException {
        String internal = FROM + "Subject: DON'T DELETE THIS MESSAGE -- FOLDER INTERNAL DATA\nX-IMAP: 1 2\n\ntext\n\n";

        assertThat(mbox("\u00ef\u00bb\u00bf" + internal + FROM + ">" + FROM + "A: b\n"))
                .containsExactly("[INBOX]" + DATED + "A: b\r\n");
    }

    @Test
    void readsCompressedMboxUpToWhereItIsCut() throws IOException {
        put("mail.gz", cut(gzip(FROM + "A: b\n")));

        assertThat(read(MailSource.mbox(home.resolve("mail.gz"))))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("[INBOX]" + DATED + "A: b\r\n"),
                        line -> assertThat(line)
                                .startsWith("left out: from here on it cannot be read")
                                .endsWith("the message at offset 0 is stored, and may lack its end"));
    }

    @Test
    void readsDirectoriesOfThunderbirdAppleMailAndDovecot() throws IOException {
        for (String file : List.of("Inbox", "Inbox.sbd/a", "b.mbox/mbox", "c/d", "e.html")) {
            put(file, FROM + "A: b\n");
        }
        for (String file : List.of(
                "Inbox.msf", "b.mbox/table_of_contents", ".imap/c/dovecot.index", "Inbox.mozmsgs/1.wdseml", "notes")) {
            put(file, "no mail");
        }
        put("Empty", "");

        assertThat(read(MailSource.mbox(home)))
                .map(line -> line.replace(DATED + "A: b\r\n", ""))
                .containsExactly(
                        "mailbox Empty",
                        "[INBOX]",
                        "[INBOX/a]",
                        "[b]",
                        "[c/d]",
                        "[e.html]",
                        "left out: no line 'From SENDER DATE' begins a message here");
    }

    @Test
    void ordersTheNumbersInFileNamesByTheirValues() throws IOException {
        List<String> names = List.of("999999999.U3", "1000000000.U2", "1000000000.U10");
        for (String name : names) {
            put("M/cur/" + name, name);
        }

        assertThat(String.join("\n", maildir())).containsSubsequence(names);
    }

    @Test
    void tellsOfAnMboxAndOfNamelessKeywordsInAMaildir() throws IOException {
        put("M/cur/1:2,Sa", "A: b");
        put("M/tmp/2", FROM);
        put("M/sent", FROM);

        assertThat(maildir())
                .filteredOn(line -> line.startsWith("left out"))
                .hasSize(2)
                .asString()
                .contains("--mbox", "lacks keywords");
    }

    @Test
    void tellsOfMailThatWasMovedMeanwhile() throws IOException {
        put("M/cur/1", "A: b");
        MailSource source = MailSource.maildir(home.resolve("M"));
        Files.move(
                home.resolve("M/cur/1"),
                Files.createDirectories(home.resolve("M/.New/cur")).resolve("1"));

        assertThat(read(source)).last().asString().contains("run the import again");
    }

    @Test
    void tellsOfAnMboxThatChangesWhileItIsRead() throws IOException {
        Path file = Files.writeString(home.resolve("mail"), FROM + "A: b\n");

        List<String> found = read(
                MailSource.mbox(file),
                () -> assertThat(file.toFile().setLastModified(0)).isTrue());

        assertThat(found).last().asString().contains("it changed while it was read");
    }

    @Test
    void leavesOutTheFileOfAnExportThatHasNotEnded() throws IOException {
        Files.writeString(home.resolve("INBOX.mbox.part"), FROM + "A: b\n");

        assertThat(read(MailSource.mbox(home))).singleElement().asString().contains("left out", "run the export again");
    }

    @Test
    void tellsOfWhatFollowsGzipData() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (var output = new GZIPOutputStream(packed)) {
            output.write((FROM + "A: b\n\n").getBytes(StandardCharsets.US_ASCII));
        }
        String member = packed.toString(StandardCharsets.ISO_8859_1);

        assertThat(mbox(member.repeat(1000) + "\0".repeat(99)))
                .hasSize(1000)
                .noneMatch(line -> line.startsWith("left out"));
        assertThat(mbox(member + FROM)).asString().contains("A: b", "follows its gzip data");
    }
}
