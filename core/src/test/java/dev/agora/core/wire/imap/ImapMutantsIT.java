package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.fuzz.Mutants;
import dev.agora.core.fuzz.TextMutator;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.rocks.StoreAudit;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Odd commands and odd mail against a server with a store: the rules of {@link Mutants} hold, each reply is well formed, and the store stays consistent. */
final class ImapMutantsIT extends OneImapNode {
    /** Commands of the transcripts that are one line, and leave the connection as it is. */
    private static final Pattern COMMAND =
            Pattern.compile("(?m)^C\\d?: \\w+ ((?!LOG|IDLE|AUTH|COMPRESS|START|UNAUTH)[A-Z]{4}[^{\\n]*|UID [^{\\n]*)$");

    private static final List<String> MODES =
            List.of("NOOP", "ENABLE QRESYNC", "ENABLE IMAP4rev2", "ENABLE UTF8=ACCEPT");
    private static final List<String> READS = List.of(
            "FETCH * (ENVELOPE BODY BODYSTRUCTURE PREVIEW BODY[HEADER.FIELDS (To Subject)] BODY[2.1.HEADER])",
            "FETCH * (BINARY[1.2.1]<3.99> BINARY.SIZE[1.2.2] BODY[1.1.MIME])",
            "SEARCH OR OR TEXT \"d x\" FROM \"j@\" OR HEADER List-Post z SENTON 1-Jan-2024",
            "SORT (SUBJECT DATE DISPLAYFROM TO) UTF-8 ALL",
            "THREAD REFERENCES UTF-8 ALL");

    @BeforeEach
    void raiseQuota() {
        node.write(new Command.SetQuota("anna", 2_000_000));
    }

    @ParameterizedTest
    @MethodSource("dev.agora.core.fuzz.Mutants#seeds")
    void answersOddCommands(int seed) throws IOException {
        List<String> commands = COMMAND.matcher(String.join("\n", Mutants.samples("imap")))
                .results()
                .map(found -> found.group(1))
                .toList();
        List<String> messages = Mutants.samples("fuzz/MimeFuzz");
        TextMutator mutator = new TextMutator(new Random(seed), commands, 20_000);
        node.fill(account, 8, _ -> mutator.any(messages));

        for (int round = 0; round < 100; round++) {
            List<String> lines = new ArrayList<>(List.of(mutator.any(MODES), "SELECT INBOX", mutator.any(commands)));
            Stream.generate(() -> mutator.mutate(mutator.any(commands)))
                    .limit(8)
                    .forEach(lines::add);
            session(lines);
        }

        StoreAudit.check(node.store);
    }

    @ParameterizedTest
    @MethodSource("dev.agora.core.fuzz.Mutants#seeds")
    void showsOddMail(int seed) throws IOException {
        for (String message : Mutants.messages(seed, 30)) {
            String append = "APPEND INBOX (\\Deleted) ~{" + message.getBytes(StandardCharsets.UTF_8).length + "+}\r\n"
                    + message;
            List<String> lines =
                    new ArrayList<>(List.of(MODES.get(message.length() % MODES.size()), append, "SELECT INBOX"));
            lines.addAll(READS);
            lines.add("CLOSE");
            session(lines);
        }

        assertThat(node.inbox(account).uidNext()).as("all were taken").isEqualTo(31);
    }

    private void session(List<String> commands) throws IOException {
        String input = "a LOGIN anna secret\r\nb " + String.join("\r\nb ", commands) + "\r\nz LOGOUT\r\n";
        Mutants.check(input, () -> {
            try (Socket socket = connect()) {
                send(socket, input);
                ReplySyntax.check(socket.getInputStream().readAllBytes());
            }
        });
    }
}
