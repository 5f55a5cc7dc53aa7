package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminClient;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mail.FlagChange;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.wire.net.LocalSocket;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** {@code agora import} and {@code agora export} of one account, from the command line to the store and back. */
class MailTransferTest extends OnTransferNode {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final List<String> FLAGS =
            List.of("\\Seen", "\\Flagged", "\\Answered", "\\Draft", "\\Deleted", "$Forwarded", "work", "$MDNSent");
    private static final List<String> LINES =
            List.of("From the start", ">From here", ">>From ann@example.org Thu Jan  1 10:00:00 2026", "", ">", "text");
    private static final List<String> MAILBOXES =
            List.of("INBOX", "a.b/c & d", "Büro/Ablage", "Sent", "a", "~x", "a.mozmsgs/b", " ", "a/ ", "x\\2ey\\5c");

    @Test
    void printsNoEscapeOfAFileName() throws IOException {
        Files.createFile(Files.createDirectories(home.resolve("M/cur")).resolve("1\033[2J"));

        run("import", BOB, "--maildir", "M");

        assertThat(command.err()).contains("1?[2J: it is empty");
    }

    @Test
    void warnsWhenAnImportHasUsedUpTheQuota() throws IOException {
        node.useLatestFormat();
        Files.writeString(home.resolve("mail"), "From a@b Thu Jan  1 10:00:00 2026\nSubject: more than five octets\n");
        node.write(new Command.SetQuota(ANN, 100_000));
        node.write(new Command.SetQuota(BOB, 5));

        assertThat(run("import", ANN, "--mbox", "mail")).isZero();
        assertThat(command.err()).doesNotContain("quota");
        assertThat(run("import", BOB, "--mbox", "mail")).isZero();
        assertThat(command.err()).contains("warning: " + BOB + " has used up its quota");
    }

    private void fill(RandomSource random) {
        for (int number = 0; number < 150; number++) {
            StringBuilder text = new StringBuilder("Subject: " + number + "\r\n");
            if (random.below(5) == 0) {
                text.append("Status: of the sender\r\nX-Gmail-Labels: Trash\r\nX-Mozilla-Status: 0009\r\nX-UID: 1\r\n");
            }
            text.append("\r\n");
            for (int line = random.below(random.below(50) == 0 ? 20_000 : 12); line > 0; line--) {
                text.append(LINES.get(random.below(LINES.size()))).append("\r\n");
            }
            if (random.below(20) == 0) {
                text.append("a return \r within\r\r\n");
            }
            Set<String> flags = new TreeSet<>();
            FLAGS.stream().filter(flag -> random.below(3) == 0).forEach(flags::add);
            Instant date = Instant.ofEpochSecond(1_000_000_000L + random.below(700_000_000));
            append(ANN, MAILBOXES.get(random.below(MAILBOXES.size())), text.toString(), flags, date);
        }
    }

    @Test
    void bringsRandomMailBackFromMaildirAndMbox() throws IOException {
        fill(RandomSource.seeded(7));
        for (String form : List.of("--maildir", "--mbox")) {
            node.write(new Command.DeleteAccount(BOB));
            node.write(new Command.CreateAccount(BOB, "hash"));

            assertThat(run("export", ANN, form, "out" + form)).as(command.err()).isZero();
            assertThat(run("import", BOB, form, "out" + form)).as(command.err()).isZero();

            assertThat(content(BOB)).isEqualTo(content(ANN));
            assertThat(Files.getPosixFilePermissions(home.resolve("out" + form)))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }

    @Test
    void importsAMessageWhoseSenderChoseTooManyKeywords() throws IOException {
        String keywords = (" a".repeat(400) + "\n").repeat(50);
        Files.writeString(home.resolve("box"), "From a Mon Jun  1 09:00:00 2026\nX-Keywords:" + keywords + "\nx\n");

        var _ = run("import", BOB, "--mbox", "box");

        assertThat(command.out()).as(command.err()).contains("1 messages stored");
    }

    @Test
    void reportsNoFaultWhenTheCommandLineLeavesAnImport() throws IOException {
        String request = "{\"command\":\"x:Mail/import\",\"arguments\":{\"address\":\"" + ANN + "\"}}\n";
        String leftOut = "{\"mailboxes\":[\"" + "x".repeat(3000) + "\"]}\n\0\0\0\0";

        try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(server.socket()))) {
            LocalSocket.write(client.shutdownInput(), request + leftOut);

            assertThat(refusal).succeedsWithin(Duration.ofSeconds(60)).isEqualTo("the command line is gone");
        }
    }

    @Test
    void failsAnExportWhoseAccountIsDeletedMeanwhile() throws Exception {
        try (PartChannel parts = transfer("x:Mail/export")) {
            JsonNode part = parts.require();
            node.write(new Command.DeleteAccount(ANN));

            while (!part.has("result") && !part.has("error")) {
                if (part.has("mailbox")) {
                    parts.send(JSON.objectNode().put("want", false));
                }
                part = parts.require();
            }

            assertThat(part.path("error").asText()).contains(ANN, "deleted meanwhile");
        }
    }

    @Test
    void endsAnImportWhoseAccountIsDeletedMeanwhile() throws Exception {
        try (PartChannel parts = transfer("x:Mail/import")) {
            parts.send(JSON.objectNode().set("mailboxes", JSON.arrayNode().add("x".repeat(3000))));
            assertThat(parts.require().has("reason")).as("it has begun").isTrue();
            node.write(new Command.DeleteAccount(ANN));

            parts.send(JSON.objectNode().put("end", true));

            assertThat(parts.require().path("error").asText()).contains(ANN, "deleted meanwhile");
        }
    }

    private PartChannel transfer(String name) throws AdminException {
        return new AdminClient(home.resolve("data"), Duration.ofSeconds(60))
                .transfer(name, JSON.objectNode().put("address", ANN));
    }

    @Test
    void numbersMessagesInTheOrderOfTheFile() throws IOException {
        // The first messages take longest to make ready, so those behind them could overtake.
        StringBuilder mbox = new StringBuilder();
        for (int number = 0; number < 1_000; number++) {
            mbox.append("From ann Thu Jan  1 10:00:00 2026\nSubject: ")
                    .append(number)
                    .append('\n');
            mbox.append("To: bob@example.org\n".repeat(number < 30 ? 1_000 : 1)).append("\ntext\n\n");
        }
        Files.writeString(home.resolve("many.mbox"), mbox);

        assertThat(run("import", ANN, "--mbox", "many.mbox", "--into", "INBOX")).isZero();

        AccountId account = account(ANN);
        MailboxId inbox = node.mail.mailbox(account, "INBOX").orElseThrow().id();
        List<Integer> subjects = new ArrayList<>();
        node.mail.messages(account, inbox, UidSet.range(1, 1_000), row -> {
            Summary summary = node.mail
                    .summaries(account, List.of(row))
                    .get(0)
                    .orElseThrow()
                    .decode();
            return subjects.add(Integer.valueOf(summary.envelope().subject().orElseThrow()));
        });
        assertThat(subjects).hasSize(1_000).isSorted();
    }

    @Test
    void storesNothingTwice() {
        fill(RandomSource.seeded(8));
        assertThat(run("export", ANN, "--maildir", "out")).isZero();
        assertThat(run("import", BOB, "--maildir", "out")).isZero();
        Map<String, List<String>> first = content(BOB);

        assertThat(run("import", BOB, "--maildir", "out")).isZero();

        assertThat(command.out()).contains("0 messages stored, 150 were there already");
        assertThat(content(BOB)).isEqualTo(first);
    }

    @Test
    void findsDeliveredMailOfAnExportInItsOwnAccount() {
        var ann = ((Resolution.Found) node.delivery.resolve(ANN)).recipient();
        for (String text : List.of("small", "x".repeat(100_000))) {
            try (Spool spool = node.spool(("A: b\r\n\r\n" + text + "\r\n").getBytes(StandardCharsets.US_ASCII))) {
                spool.trace("Received: from mta\r\n");
                assertThat(node.delivery.deliver(BOB, List.of(ann), spool)).hasSize(1);
            }
        }
        assertThat(run("export", ANN, "--maildir", "out")).isZero();

        assertThat(run("import", ANN, "--maildir", "out")).isZero();

        assertThat(content(ANN).get("INBOX")).hasSize(2);
    }

    @Test
    void keepsAMessageWhoseEarlierCopyWasDeleted() throws IOException {
        // Thunderbird leaves this when a message is moved away and back.
        String message = "From - Thu Jan  1 10:00:00 2026\nX-Mozilla-Status: %s\nSubject: a\n\ntext\n\n";
        Files.writeString(home.resolve("mail"), message.formatted("0008") + message.formatted("0000"));

        assertThat(run("import", ANN, "--mbox", "mail")).isZero();
        assertThat(run("import", ANN, "--mbox", "mail")).isZero();

        assertThat(content(ANN).get("INBOX")).hasSize(2).anyMatch(stored -> stored.contains(" [] "));
    }

    @Test
    void tellsOfKeywordsThatImapDoesNotAllow() throws IOException {
        Files.writeString(home.resolve("mail"), "From - Thu Jan  1 10:00:00 2026\nX-Keywords: Büro work\nA: b\n");

        assertThat(run("import", ANN, "--mbox", "mail")).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("mail at offset 0: only keywords");
        assertThat(content(ANN).get("INBOX")).containsExactly("2026-01-01T10:00:00Z [work] A: b\r\n");
    }

    @Test
    void putsOneMessageFromGmailIntoAllItsMailboxes() throws IOException {
        Files.writeString(home.resolve("All mail.mbox"), """
                From 17@xxx Thu Jan 01 10:00:00 +0100 2026
                X-GM-THRID: 17
                X-Gmail-Labels: =?UTF-8?Q?Inbox,Unread,B=C3=BCro/Ablage,?=
                 =?UTF-8?Q?"one, two",Starred,Category_Updates?=
                Subject: hello

                text
                """);

        assertThat(run("import", ANN, "--mbox", "All mail.mbox", "--into", "Gmail"))
                .isZero();

        String message = "2026-01-01T09:00:00Z [\\Flagged] Subject: hello\r\n\r\ntext\r\n";
        assertThat(content(ANN))
                .containsEntry("Gmail", List.of(message))
                .containsEntry("Gmail/Büro/Ablage", List.of(message))
                .containsEntry("Gmail/one, two", List.of(message));
        AccountId account = account(ANN);
        List<StoredEmail> emails =
                node.store.read(reads -> reads.messages(account).from(new EmailId(1), 9));
        assertThat(emails).hasSize(1);
    }

    @Test
    void storesAMessageWithANewLabelOnlyWhereItIsMissing() throws IOException {
        for (String labels : List.of("Inbox", "Inbox,Work", "Work,Inbox")) {
            takeout(labels);

            assertThat(run("import", ANN, "--mbox", "takeout")).isZero();
        }

        assertThat(content(ANN).get("INBOX")).hasSize(1).isEqualTo(content(ANN).get("Work"));
    }

    /** Writes a file with one message for each list of labels. */
    private void takeout(String... labels) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String some : labels) {
            text.append("From 1@xxx Thu Jan  1 10:00:00 2026\nX-Gmail-Labels: " + some + "\nA: b\n\n");
        }
        Files.writeString(home.resolve("takeout"), text);
    }

    @Test
    void composesAccentsInNamesAsClientsAskForThem() throws IOException {
        Path folder = Files.createDirectories(home.resolve("M/.Cafe&AwE-/cur"));
        Files.createDirectories(home.resolve("M/cur"));
        Files.writeString(folder.resolve("1"), "A: b\n");

        assertThat(run("import", ANN, "--maildir", "M")).isZero();

        assertThat(node.mail.mailbox(account(ANN), "Café").map(MailboxInfo::messages))
                .hasValueSatisfying(count -> assertThat(count).isOne());
    }

    @Test
    void goesOnBehindAMailboxThatIsTooDeep() throws IOException {
        String deep = "Trash/".repeat(32) + "old";
        takeout(deep, deep + ",Work", "Inbox");

        assertThat(run("import", ANN, "--mbox", "takeout")).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("left out: mailbox " + deep, "32 levels", "1 left out");
        assertThat(content(ANN).get("INBOX")).hasSize(1).isEqualTo(content(ANN).get("Work"));
    }

    @Test
    void namesWhereAFileIsDamagedAndGoesOnBehindIt() throws IOException {
        String from = "From a@b Thu Jan  1 10:00:00 2026\n";
        Files.writeString(
                home.resolve("mail"),
                from + "Subject: one\n\n\n" + from + "\0\0\0\0\n\n" + from + "Subject: two\n\nunquoted\nFrom now on\n");

        assertThat(run("import", ANN, "--mbox", "mail")).isEqualTo(ExitCode.FAILURE);

        assertThat(content(ANN).get("INBOX"))
                .containsExactly(
                        "2026-01-01T10:00:00Z [] Subject: one\r\n\r\n",
                        "2026-01-01T10:00:00Z [] Subject: two\r\n\r\nunquoted\r\nFrom now on\r\n");
        assertThat(command.err()).contains("mail at offset " + (from.length() + 15), "1 left out");
    }

    @Test
    void saysWhichArgumentsGoTogether() throws IOException {
        Files.createDirectory(home.resolve("empty"));
        String[][] wrong = {
            {"import", ANN},
            {"import", "somewhere", "--maildir", "x"},
            {"import", ANN, "--maildir", "x", "--mbox", "y"},
            {"import", "--maildir", "x"},
            {"export", ANN},
            {"export", "ann", "--mbox", "x"}
        };
        for (String[] arguments : wrong) {
            assertThat(run(arguments)).as(String.join(" ", arguments)).isEqualTo(ExitCode.USAGE);
        }
        assertThat(run("import", ANN, "--maildir", "empty")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("is no Maildir");
        assertThat(run("import", "eve@example.org", "--mbox", "empty/x")).isEqualTo(ExitCode.FAILURE);
        assertThat(run("export", "eve@example.org", "--mbox", "new")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("there is no account 'eve@example.org'");
    }

    @Test
    void stopsAtTheReserveOfTheDiskAndGoesOnLater() {
        append(ANN, "INBOX", "Subject: one\r\n\r\n", Set.of(), Instant.EPOCH);
        assertThat(run("export", ANN, "--maildir", "out")).isZero();

        node.noSpace = Optional.of("the disk is short of space");
        assertThat(run("import", BOB, "--maildir", "out")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("short of space", "Make room");
        assertThat(content(BOB).get("INBOX")).isEmpty();

        node.noSpace = Optional.empty();
        assertThat(run("import", BOB, "--maildir", "out")).isZero();
        assertThat(content(BOB)).isEqualTo(content(ANN));
    }

    @Test
    void exportsWhatACutOffNodeHasAndSaysSo() {
        append(ANN, "INBOX", "Subject: one\r\n\r\n", Set.of(), Instant.EPOCH);
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no leader");

        assertThat(run("export", ANN, "--maildir", "out")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.out()).contains("1 messages written");
        assertThat(command.err()).contains("no newer mail");

        assertThat(run("export", "new@example.org", "--maildir", "other")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("which accounts there are").doesNotContain("no account");
    }

    @Test
    void takesNoDeletedPlaceForTheMessageThatComes() {
        append(ANN, "INBOX", "Subject: one\r\n\r\n", Set.of(), Instant.EPOCH);
        assertThat(run("export", ANN, "--maildir", "out")).isZero();
        AccountId ann = account(ANN);
        MailboxId inbox = node.inbox(ann).id();
        node.mail.copy(
                ann,
                inbox,
                UidSet.of(1),
                node.mail.mailbox(ann, "Trash").orElseThrow().id());
        node.mail.store(ann, inbox, UidSet.of(1), new FlagChange(FlagMode.ADD, Set.of("\\Deleted")), Optional.empty());

        assertThat(run("import", ANN, "--maildir", "out")).isZero();

        assertThat(content(ANN).get("INBOX")).hasSize(2);
    }
}
