package dev.agora.distribution;

import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One user of the {@link Rehearsal}: gets mail of the usual kinds, and does with it what mail programs do. The JVM later compiles for what it has seen here, so
 * the more usual a thing is, the more often it is done. Confined to its thread.
 */
final class RehearsedUser {
    private static final Duration READ_LIMIT = Duration.ofMinutes(1);
    private static final int MAILS_OF_A_ROUND = 100;
    private static final int WRITES_OF_A_ROUND = 10;
    private static final int PAGES_OF_A_ROUND = 5;
    private static final int KINDS = 10;
    private static final int TEXT_BYTES = 8_000;

    /** Beyond 64 KiB a message is a file of its own. */
    private static final int LARGE_BYTES = 600_000;

    private static final String BASE64_LINE = "QWdvcmEg".repeat(9) + "\r\n";
    private static final String PARTS = """
            MIME-Version: 1.0
            Content-Type: multipart/mixed; boundary="border"

            --border
            Content-Type: text/html; charset=UTF-8
            Content-Transfer-Encoding: quoted-printable

            <html><body><p class=3D"lead">Gr=C3=BC=C3=9Fe, <a href=3D"https://agora.example/">reader</a>!</p></body></html>
            --border
            Content-Type: application/pdf; name="report.pdf"
            Content-Disposition: attachment; filename="report.pdf"
            Content-Transfer-Encoding: base64

            """.replace("\n", "\r\n");

    private static final List<String> READS = List.of(
            "LIST \"\" * RETURN (STATUS (MESSAGES UNSEEN))",
            "SELECT INBOX",
            "UID FETCH 1:* FLAGS",
            "UID FETCH 1:* (INTERNALDATE RFC822.SIZE ENVELOPE BODYSTRUCTURE)",
            "UID FETCH 1:* BODY.PEEK[HEADER.FIELDS (From To Subject Date Message-ID)]",
            "FETCH 1:20 BODY.PEEK[]",
            "UID SORT (REVERSE DATE) UTF-8 ALL",
            "UID THREAD REFERENCES UTF-8 ALL",
            "SEARCH TEXT reader");

    private final NodeProcess node;
    private final String address;
    private int number;

    RehearsedUser(NodeProcess node, String address) {
        this.node = node;
        this.address = address;
    }

    /** Does round after round for so long, and one at least. The inbox is empty before and after each. */
    void play(Duration time) throws IOException, InterruptedException {
        long end = Ticker.system().nanos() + time.toNanos();
        try (Imap idling = new Imap(node, address, READ_LIMIT);
                Imap session = new Imap(node, address, READ_LIMIT);
                Jmap jmap = new Jmap(node, address)) {
            idling.idle();
            do {
                List<String> mails = IntStream.range(0, MAILS_OF_A_ROUND)
                        .mapToObj(this::mail)
                        .toList();
                Lmtp.deliver(node, "news@herald.example", address, mails);
                idling.awaitExists(MAILS_OF_A_ROUND);
                read(session, jmap);
                tidy(session);
                while (idling.exists() > 0) {
                    idling.nextExists();
                }
            } while (Ticker.system().nanos() - end < 0);
        }
    }

    private static void read(Imap session, Jmap jmap) throws IOException, InterruptedException {
        for (String command : READS) {
            session.command(command);
        }
        for (int page = 0; page < PAGES_OF_A_ROUND; page++) {
            String order = "\"sort\":[{\"property\":\"receivedAt\",\"isAscending\":false}],\"limit\":20";
            jmap.call(
                    "Email/get",
                    "\"properties\":[\"threadId\",\"mailboxIds\",\"keywords\",\"from\",\"subject\",\"receivedAt\",\"preview\"],\"ids\":"
                            + jmap.call("Email/query", order).path("ids"));
        }
    }

    private static void tidy(Imap session) throws IOException {
        for (int write = 1; write <= WRITES_OF_A_ROUND; write++) {
            session.command("STORE " + write + " +FLAGS (\\Flagged)");
        }
        session.command("STORE 1:* +FLAGS.SILENT (\\Seen)");
        session.command("CREATE kept");
        session.command("MOVE 1:10 kept");
        session.command("DELETE kept");
        session.command("STORE 1:* +FLAGS.SILENT (\\Deleted)");
        session.command("EXPUNGE");
    }

    /** Mostly a text, now and then an answer or a message with an attachment, and once a large one. */
    private String mail(int place) {
        number++;
        String text = new LedgerMail("news", number, address, TEXT_BYTES).text();
        int body = text.indexOf("\r\n\r\n") + 2;
        String header = text.substring(0, body);
        return switch (place % KINDS) {
            case 0 ->
                header + PARTS + BASE64_LINE.repeat((place == 0 ? LARGE_BYTES : TEXT_BYTES) / BASE64_LINE.length())
                        + "--border--\r\n";
            case 1 ->
                header
                        + "Cc: =?UTF-8?Q?J=C3=BCrgen?= <juergen@herald.example>\r\nReferences: <first@herald.example>\r\n"
                        + text.substring(body);
            default -> text;
        };
    }
}
