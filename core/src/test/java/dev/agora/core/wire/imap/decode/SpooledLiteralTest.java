package dev.agora.core.wire.imap.decode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.Spool;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.wire.imap.command.ImapCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages to append go into a spool, other literals do not, and nothing is left behind. */
class SpooledLiteralTest {
    private static final int OCTETS = 200_000;

    @TempDir
    Path directory;

    private final ImapFramer framer = new ImapFramer(FrameLimits.afterLogin(1_000_000), Allowance.UNBOUNDED);
    private int spools;

    @BeforeEach
    void spool() {
        framer.spoolMessages(() -> new Spool(() -> directory.resolve("spool-" + ++spools)), Allowance.UNBOUNDED);
    }

    @Test
    void putsAMessageIntoASpoolThatTheCommandReleases() {
        RawCommand raw = command("a APPEND INBOX (\\Seen) {" + OCTETS + "+}\r\n" + "x".repeat(OCTETS) + "\r\n");

        ImapCommand.Append append = (ImapCommand.Append) ((ParseResult.Parsed) ImapParser.parse(raw, false)).command();
        assertThat(append.messages().getFirst().octets().isSpooled()).isTrue();
        assertThat(append.messages().getFirst().octets().size()).isEqualTo(OCTETS);
        assertThat(directory).isNotEmptyDirectory();

        raw.release();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void holdsAMegabyteOfSmallMessagesInMemoryAndNoMore() throws IOException {
        ImapFramer wide = new ImapFramer(FrameLimits.afterLogin(10_000_000), Allowance.UNBOUNDED);
        wide.spoolMessages(() -> new Spool(() -> directory.resolve("spool-" + ++spools)), Allowance.UNBOUNDED);
        String message = " {50000+}\r\n" + "x".repeat(50_000);

        Frame frame =
                wide.next(bytes("a APPEND INBOX" + message.repeat(30) + "\r\n")).orElseThrow();

        RawCommand raw = ((Frame.Command) frame).raw();
        try (var files = Files.list(directory)) {
            assertThat(files).hasSize(10);
        }
        assertThat(raw.literals()).hasSize(30).allMatch(octets -> octets.size() == 50_000);
        raw.release();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void keepsOtherLiteralsInMemory() {
        RawCommand raw = command("a LOGIN {3+}\r\nann {2+}\r\npw\r\n");

        assertThat(((ParseResult.Parsed) ImapParser.parse(raw, false)).command())
                .isEqualTo(new ImapCommand.Login("a", "ann", "pw"));
    }

    @Test
    void answersWhatIsNoAppendThoughItBeganLikeOne() {
        RawCommand raw = command("a APPEND (\\Seen) {3+}\r\nabc\r\n");

        assertThat(ImapParser.parse(raw, false)).isInstanceOf(ParseResult.ParseFailure.class);
        raw.release();
    }

    @Test
    void forgetsHalfAMessageWhenTheClientIsGone() {
        Optional<Frame> none = framer.next(bytes("a APPEND INBOX {" + OCTETS + "+}\r\n" + "x".repeat(OCTETS / 2)));
        assertThat(none).isEmpty();
        assertThat(directory).isNotEmptyDirectory();

        framer.reset();

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void boundsTheFilesOfUnfinishedMessages() {
        Room disk = Room.ofUsers(3L * OCTETS);
        framer.spoolMessages(() -> new Spool(() -> directory.resolve("spool-" + ++spools)), disk.of("ann"));
        String beginning = "a APPEND INBOX {" + OCTETS + "+}\r\n" + "x".repeat(OCTETS - 1);
        command(beginning + "x\r\n").release();
        command(beginning + "x\r\n").release();
        Allowance otherSession = disk.of("ann");
        var _ = otherSession.take(OCTETS);

        assertThat(framer.next(bytes(beginning))).containsInstanceOf(Frame.Fatal.class);
        assertThat(directory).isEmptyDirectory();
        assertThat(disk.taken()).isEqualTo(OCTETS);
    }

    private RawCommand command(String text) {
        Frame frame = framer.next(bytes(text)).orElseThrow();
        assertThat(frame).isInstanceOf(Frame.Command.class);
        return ((Frame.Command) frame).raw();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
