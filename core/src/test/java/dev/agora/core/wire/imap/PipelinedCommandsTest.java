package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Operation;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that come without waiting for replies share a commit or a confirmation, and are answered as if they had not. */
final class PipelinedCommandsTest extends OneImapNode {
    private Socket socket;

    @BeforeEach
    void selectTheInbox() throws IOException {
        socket = connect();
        ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
    }

    @AfterEach
    void hangUp() throws IOException {
        socket.close();
    }

    @Test
    void appendsInOneEntryAndGivesEachCommandItsUid() throws IOException {
        int before = writes();

        List<String> replies = tagged(each(3, n -> append("c" + n, "INBOX ($k" + n + ")", "x".repeat(n))));

        assertThat(writes() - before).isOne();
        assertThat(replies)
                .zipSatisfy(
                        List.of(1, 2, 3),
                        (reply, n) -> assertThat(reply)
                                .matches("c" + n + " OK \\[APPENDUID [0-9]+ " + n + "] APPEND completed"));
        assertThat(ask(socket, "d UID FETCH 2 (FLAGS BODY.PEEK[])", "completed\r\n"))
                .contains("$k2", "{2}\r\nxx");
    }

    @Test
    void storesInOneEntryForEachChangeAndKeepsTheirOrder() throws IOException {
        tagged(each(4, n -> append("c" + n, "INBOX", "x")));
        int before = writes();

        List<String> replies = tagged(each(4, n -> "s" + n + " UID STORE " + n + " +FLAGS.SILENT (\\Seen)\r\n")
                + each(2, n -> "t" + n + " UID STORE " + n + " -FLAGS.SILENT (\\Seen)\r\n"));

        assertThat(writes() - before).isEqualTo(2);
        assertThat(replies)
                .extracting(reply -> reply.substring(0, 5))
                .containsExactly("s1 OK", "s2 OK", "s3 OK", "s4 OK", "t1 OK", "t2 OK");
        assertThat(ask(socket, "d UID SEARCH SEEN", "completed\r\n")).contains("* SEARCH 3 4\r\n");
    }

    @Test
    void keepsMessagesForDifferentMailboxesApart() throws IOException {
        tagged(append("c", "INBOX", "x") + append("d", "Trash", "x") + append("e", "Trash", "x"));

        assertThat(ask(socket, "f STATUS Trash (MESSAGES)", "completed\r\n")).contains("(MESSAGES 2)");
    }

    @Test
    void refusesOnlyTheMessageThatIsOverQuota() throws IOException {
        node.write(new Command.SetQuota("anna", 100));

        assertThat(tagged(
                        append("c", "INBOX", "x") + append("d", "INBOX", "x".repeat(200)) + append("e", "INBOX", "y")))
                .satisfiesExactly(
                        reply -> assertThat(reply).matches("c OK \\[APPENDUID [0-9]+ 1].*"),
                        reply -> assertThat(reply).startsWith("d NO [OVERQUOTA]"),
                        reply -> assertThat(reply).matches("e OK \\[APPENDUID [0-9]+ 2].*"));
    }

    @Test
    void refusesOnlyTheStoreWhoseMessageHasTooManyFlags() throws IOException {
        String most = each(128, n -> " k" + n).strip();
        tagged(append("c", "INBOX", "x") + append("d", "INBOX (" + most + ")", "x") + append("e", "INBOX", "x"));

        assertThat(tagged(each(3, n -> "s" + n + " UID STORE " + n + " +FLAGS.SILENT (more)\r\n")))
                .extracting(reply -> reply.substring(0, 5))
                .containsExactly("s1 OK", "s2 NO", "s3 OK");
        assertThat(ask(socket, "f UID SEARCH KEYWORD more", "completed\r\n")).contains("* SEARCH 1 3\r\n");
    }

    @Test
    void answersEachWhenTheMailboxIsMissing() throws IOException {
        assertThat(tagged(each(2, n -> append("c" + n, "Nowhere", "x"))))
                .containsExactly("c1 NO [TRYCREATE] No such mailbox", "c2 NO [TRYCREATE] No such mailbox");
    }

    @Test
    void answersEachWhenNoNodeLeads() throws IOException {
        node.log.before(Command.Append.class, () -> {
            node.log.hasMajority = false;
            node.log.isolation = Optional.of("no majority is in sight");
        });

        assertThat(tagged(each(2, n -> append("c" + n, "INBOX", "x"))))
                .satisfiesExactly(
                        reply -> assertThat(reply).startsWith("c1 NO [UNAVAILABLE]"),
                        reply -> assertThat(reply).startsWith("c2 NO [UNAVAILABLE]"));
    }

    @Test
    void answersNoneAndWritesNothingTwiceWhenTheOutcomeIsUnknown() throws IOException {
        node.log.before(Command.Append.class, () -> {
            node.log.isStalled = true;
            node.log.isolation = Optional.of("no majority is in sight");
        });

        send(socket, each(3, n -> append("c" + n, "INBOX", "x")));

        assertThat(readUntil(socket, "\r\n")).startsWith("* BYE [UNAVAILABLE] Outcome unknown");
        assertThat(socket.getInputStream().read()).isNegative();
        node.log.isStalled = false;
        node.write(new Command.SetQuota("anna", 100));
        assertThat(node.inbox(account).unseen()).isEqualTo(3);
    }

    @Test
    void answersBeforeABrokenCommandAndBeforeItWaitsForMore() throws IOException {
        send(
                socket,
                append("c", "INBOX", "x") + "d NONSENSE\r\n" + append("e", "INBOX", "x") + "f APPEND INBOX {1}\r\n");

        assertThat(readUntil(socket, "+ OK\r\n")).containsSubsequence("c OK", "d BAD", "e OK");

        send(socket, "x\r\ng UID STO");

        assertThat(readUntil(socket, "completed\r\n")).contains("f OK");
    }

    @Test
    void confirmsReadsThatCameTogetherOnceAndLaterOnesAnew() throws IOException {
        tagged(append("c", "INBOX", "x"));
        int before = node.log.confirmedReads.get();

        assertThat(tagged(each(100, n -> "s" + n + " STATUS Trash (UNSEEN)\r\n")))
                .hasSize(100);

        assertThat(node.log.confirmedReads.get() - before).isLessThan(10);
        flagElsewhere();
        ask(socket, "t STATUS INBOX (UNSEEN)", "completed\r\n");
        assertThat(node.log.others).isEmpty();
    }

    @Test
    void endsTheSessionOfMbsyncInPlaceOfRefusingItsMessageForNow() throws IOException {
        node.log.before(Command.Append.class, () -> {
            node.log.hasMajority = false;
            node.log.isolation = Optional.of("no majority is in sight");
        });

        send(socket, each(2, n -> append("c" + n, "INBOX", "Subject: moved\r\nX-TUID: hQ1bUq0Zr3aF\r\n\r\nx")));

        assertThat(readUntil(socket, "\r\n")).startsWith("* BYE [UNAVAILABLE]");
        assertThat(socket.getInputStream().read()).isNegative();
    }

    @Test
    void refusesAProgramThatNamesItselfAndPassesOnWhatMbsyncOnceUploaded() throws IOException {
        ask(socket, "i ID (\"name\" \"Thunderbird\")", "completed\r\n");
        node.log.before(Command.Append.class, () -> {
            node.log.hasMajority = false;
            node.log.isolation = Optional.of("no majority is in sight");
        });

        send(socket, append("c", "INBOX", "Subject: moved\r\nX-TUID: hQ1bUq0Zr3aF\r\n\r\nx"));

        assertThat(readUntil(socket, "\r\n")).startsWith("c NO [UNAVAILABLE]");
    }

    /** Sends commands, and returns their tagged replies. */
    private List<String> tagged(String commands) throws IOException {
        return ask(socket, commands + "z NAMESPACE", "z OK NAMESPACE completed\r\n")
                .lines()
                .filter(line -> !line.startsWith("*") && !line.startsWith("z "))
                .toList();
    }

    /** The entries that append or change messages. */
    private int writes() {
        synchronized (node.log) {
            return (int) node.log.entries.stream()
                    .filter(entry -> CommandCodec.decode(entry).operations().stream()
                            .map(Operation::command)
                            .anyMatch(command ->
                                    command instanceof Command.Append || command instanceof Command.ChangeMessages))
                    .count();
        }
    }

    private static String append(String tag, String mailbox, String message) {
        return tag + " APPEND " + mailbox + " {" + message.length() + "+}\r\n" + message + "\r\n";
    }

    private static String each(int count, IntFunction<String> text) {
        return IntStream.rangeClosed(1, count).mapToObj(text).collect(Collectors.joining());
    }
}
