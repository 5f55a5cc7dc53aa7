package dev.agora.distribution;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Delivers as an MTA does (RFC 2033). */
public final class Lmtp {
    private static final Duration READ_LIMIT = Duration.ofSeconds(20);

    private Lmtp() {}

    /** Delivers a message to a node and returns its answer, a 250. Throws {@link LmtpRefusal} for any other. */
    public static String deliver(NodeProcess node, LedgerMail mail) throws IOException {
        return deliver(node, mail.from(), mail.recipient(), List.of(mail.text()));
    }

    /** The same for several messages over one connection; returns the last answer. Each line of a text ends in CRLF, and none begins with a dot. */
    static String deliver(NodeProcess node, String from, String recipient, List<String> texts) throws IOException {
        try (LineConnection connection = node.site().lmtp(READ_LIMIT)) {
            expect(connection, "220");
            String answer = command(connection, "LHLO ledger.agora.example", "250");
            for (String text : texts) {
                command(connection, "MAIL FROM:<" + from + ">", "250");
                command(connection, "RCPT TO:<" + recipient + ">", "250");
                command(connection, "DATA", "354");
                answer = command(connection, text + ".", "250");
            }
            return answer;
        }
    }

    private static String command(LineConnection connection, String line, String code) throws IOException {
        connection.write(line);
        return expect(connection, code);
    }

    private static String expect(LineConnection connection, String code) throws IOException {
        String line = connection.read();
        while (line.startsWith(code + "-")) {
            line = connection.read();
        }
        if (!line.startsWith(code)) {
            throw new LmtpRefusal(line);
        }
        return line;
    }
}
