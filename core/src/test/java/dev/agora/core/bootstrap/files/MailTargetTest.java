package dev.agora.core.bootstrap.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.agora.core.bootstrap.files.MailTarget.Place;
import dev.agora.core.model.UidSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An export that finds an earlier one, or other files, in its directory. */
class MailTargetTest {
    private static final String ANN = "ann@example.org";
    private static final long VALIDITY = 7;
    private static final int SAVED = MailTarget.MOST_UNSAVED;

    @TempDir
    private Path home = Path.of("");

    private static void begin(MailTarget target, long uid) throws IOException {
        byte[] bytes = ("Subject: " + uid + "\r\n").getBytes(StandardCharsets.US_ASCII);
        target.begin(new MailTarget.Given(uid, List.of("work"), Instant.EPOCH, true));
        target.write(bytes, bytes.length);
    }

    private static void write(MailTarget target, long first, long last) throws IOException {
        for (long uid = first; uid <= last; uid++) {
            begin(target, uid);
            assertThat(target.end()).isEmpty();
        }
    }

    /** Ends in the middle of a message, with one more that is whole and not saved. */
    private static void breakOff(MailTarget target) throws IOException {
        try (target) {
            assertThat(target.mailbox("INBOX", VALIDITY)).isEqualTo(new Place.Open(UidSet.EMPTY));
            write(target, 1, SAVED + 1);
            begin(target, SAVED + 2);
        }
    }

    private static void goOn(MailTarget target, int present, int last) throws IOException {
        try (target) {
            assertThat(target.mailbox("INBOX", VALIDITY)).isEqualTo(new Place.Open(UidSet.range(1, present)));
            write(target, present + 1L, last);
            target.finish();
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    @Test
    void goesOnInAMaildirBehindTheLastSavedMessage() throws IOException {
        breakOff(MailTarget.maildir(home, ANN));
        assertThat(home.resolve("dovecot-keywords")).hasContent("0 work");
        Files.move(home.resolve("cur/0.V7U1.agora:2,a"), home.resolve("cur/0.V7U1.agora:2,Sa"));
        Path foreign = Files.createFile(home.resolve("tmp/1.other.host"));

        goOn(MailTarget.maildir(home, ANN), SAVED, SAVED + 2);

        assertThat(files(home.resolve("cur"))).hasSize(SAVED + 2);
        assertThat(files(home.resolve("tmp"))).containsExactly(foreign);
    }

    @Test
    void cutsHalfAMessageAndHalfAJournalLineAway() throws IOException {
        breakOff(MailTarget.mbox(home, ANN));
        assertThat(home.resolve("INBOX.mbox")).doesNotExist();
        Files.writeString(home.resolve("agora-export.dat"), "7 99", StandardOpenOption.APPEND);

        goOn(MailTarget.mbox(home, ANN), SAVED, SAVED + 2);
        goOn(MailTarget.mbox(home, ANN), SAVED + 2, SAVED + 3);

        assertThat(Files.readAllLines(home.resolve("INBOX.mbox")))
                .filteredOn(line -> line.contains("Subject"))
                .isEqualTo(LongStream.rangeClosed(1, SAVED + 3)
                        .mapToObj(uid -> "Subject: " + uid)
                        .toList());
    }

    @Test
    void keepsAChangedMboxAndWritesARemovedOneAgain() throws IOException {
        goOn(MailTarget.mbox(home, ANN), 0, 1);
        Path file = Files.writeString(home.resolve("INBOX.mbox"), "mine", StandardOpenOption.APPEND);

        try (MailTarget target = MailTarget.mbox(home, ANN)) {
            assertThat(target.mailbox("INBOX", VALIDITY)).isInstanceOf(Place.Taken.class);
            target.finish();
        }

        assertThat(file).content().endsWith("mine");
        Files.delete(file);
        goOn(MailTarget.mbox(home, ANN), 0, 1);
    }

    @Test
    void goesOnInAFolderIntoWhichAMailProgramHasMovedAMessage() throws IOException {
        goOn(MailTarget.maildir(home, ANN), 0, 1);
        Files.writeString(home.resolve("cur/0.V" + (VALIDITY + 1) + "U2.agora:2,"), "Subject: from the archive\n");

        goOn(MailTarget.maildir(home, ANN), 1, 2);
    }

    @Test
    void refusesAnotherMailboxOfTheSameName() throws IOException {
        goOn(MailTarget.maildir(home.resolve("a"), ANN), 0, 1);
        goOn(MailTarget.mbox(home.resolve("b"), ANN), 0, 1);

        try (MailTarget maildir = MailTarget.maildir(home.resolve("a"), ANN);
                MailTarget mbox = MailTarget.mbox(home.resolve("b"), ANN)) {
            assertThat(maildir.mailbox("INBOX", VALIDITY + 1)).isInstanceOf(Place.Taken.class);
            assertThat(mbox.mailbox("INBOX", VALIDITY + 1)).isInstanceOf(Place.Taken.class);
        }
    }

    @Test
    void refusesADirectoryThatIsNotItsOwn() throws IOException {
        Path out = home.resolve("out");
        try (MailTarget _ = MailTarget.mbox(out, ANN)) {
            assertThatIOException().isThrownBy(() -> MailTarget.mbox(out, ANN)).withMessageContaining("is writing");
        }

        assertThatIOException().isThrownBy(() -> MailTarget.mbox(home, ANN)).withMessageContaining("not empty");
        assertThatIOException().isThrownBy(() -> MailTarget.maildir(out, ANN)).withMessageContaining("or form");
        assertThatIOException()
                .isThrownBy(() -> MailTarget.mbox(out, "bob@example.org"))
                .withMessageContaining("another account");
    }

    /** Root exports into a user's directory, where the user has put a link in the place of an unfinished file. */
    @Test
    void cutsAndWritesNoFileThroughALink(@TempDir Path etc) throws IOException {
        Path passwd = Files.writeString(etc.resolve("passwd"), "root:x:0:0");
        try (MailTarget first = MailTarget.mbox(home, ANN)) {
            var _ = first.mailbox("INBOX", VALIDITY);
        }
        Path part = home.resolve("INBOX.mbox.part");
        Files.delete(part);
        Files.createSymbolicLink(part, passwd);

        Throwable refusal = catchThrowable(() -> {
            try (MailTarget second = MailTarget.mbox(home, ANN)) {
                var _ = second.mailbox("INBOX", VALIDITY);
            }
        });

        assertThat(passwd).hasContent("root:x:0:0");
        assertThat(refusal).hasMessageContaining(part + " is a link");
    }

    @Test
    void writesNoMailboxOutsideItsDirectory(@TempDir Path etc) throws IOException {
        try (MailTarget mbox = MailTarget.mbox(home.resolve("mbox"), ANN);
                MailTarget maildir = MailTarget.maildir(home.resolve("maildir"), ANN)) {
            assertThat(mbox.mailbox(etc + "/profile", VALIDITY)).isInstanceOf(Place.Taken.class);
            assertThat(maildir.mailbox("/", VALIDITY)).isInstanceOf(Place.Taken.class);
        }

        assertThat(etc).isEmptyDirectory();
    }

    @Test
    void hidesMailFromOtherUsersInADirectoryThatExists(@TempDir Path boxes) throws IOException {
        try (MailTarget mbox = MailTarget.mbox(boxes, ANN);
                MailTarget maildir = MailTarget.maildir(home, ANN)) {
            var _ = mbox.mailbox("INBOX", VALIDITY);
            var _ = maildir.mailbox("INBOX", VALIDITY);
        }

        for (Path mail : List.of(boxes.resolve("INBOX.mbox.part"), home.resolve("cur"), home.resolve("tmp"))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(mail)))
                    .endsWith("------");
        }
    }
}
