package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.Sha256;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code agora export} when it runs again, or cannot write everything. */
class MailExportTest extends OnTransferNode {
    @Test
    void addsOnlyNewMailToAnEarlierExport() {
        for (String form : List.of("--maildir", "--mbox")) {
            node.write(new Command.DeleteAccount(BOB));
            node.write(new Command.CreateAccount(BOB, "hash"));
            append(ANN, "a/b", "Subject: old" + form + "\r\n", Set.of("work"), Instant.EPOCH);
            assertThat(run("export", ANN, form, "out" + form)).isZero();
            append(ANN, "a/b", "Subject: new" + form + "\r\n", Set.of("home"), Instant.EPOCH);

            assertThat(run("export", ANN, form, "out" + form)).as(command.err()).isZero();

            assertThat(command.out()).contains(": 1 messages written");
            assertThat(run("import", BOB, form, "out" + form)).as(command.err()).isZero();
            assertThat(command.out()).contains(" 0 were there already");
            assertThat(content(BOB)).isEqualTo(content(ANN));
        }
    }

    @Test
    void exportsTheOtherMailboxesWhenAFileIsInTheWay() throws IOException {
        assertThat(run("export", ANN, "--mbox", "out")).isZero();
        Path foreign = Files.writeString(home.resolve("out/a.mbox"), "mine");
        append(ANN, "a", "Subject: a\r\n", Set.of(), Instant.EPOCH);
        append(ANN, "b", "Subject: b\r\n", Set.of(), Instant.EPOCH);

        assertThat(run("export", ANN, "--mbox", "out")).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("left out: mailbox a: ");
        assertThat(foreign).hasContent("mine");
        assertThat(home.resolve("out/b.mbox")).content().contains("Subject: b");
    }

    @Test
    void exportsTheOtherMailboxesWhenANameIsTooLongForAFile() {
        append(ANN, "A" + "я".repeat(100), "Subject: a\r\n", Set.of(), Instant.EPOCH);
        append(ANN, "b", "Subject: b\r\n", Set.of(), Instant.EPOCH);

        for (String form : List.of("--maildir", "--mbox")) {
            assertThat(run("export", ANN, form, "out" + form)).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("left out: mailbox A", "rename");
            assertThat(command.out()).contains(": 1 messages written");
        }
    }

    @Test
    void namesADamagedLargeMessageAndAddsItOnceRepaired() throws IOException {
        String text = "\r\n" + "a".repeat(Body.MOST_INLINE_BYTES);
        append(ANN, "INBOX", text, Set.of(), Instant.EPOCH);
        Path file = home.resolve("data")
                .resolve(BlobFiles.relativePath(BlobId.of(Sha256.of(text.getBytes(StandardCharsets.US_ASCII)))));
        Files.setLastModifiedTime(Files.writeString(file, text.replace('a', 'b')), FileTime.fromMillis(0));

        assertThat(run("export", ANN, "--maildir", "M")).isOne();
        assertThat(command.err()).contains("damaged");

        Files.writeString(file, text);
        assertThat(run("export", ANN, "--maildir", "M")).isZero();
        assertThat(run("import", BOB, "--maildir", "M")).isZero();
        assertThat(content(BOB)).isEqualTo(content(ANN));
    }

    @Test
    void refusesTheDirectoryOfAFormerOwnerOfTheAddress() {
        assertThat(run("export", ANN, "--maildir", "M")).isZero();
        node.write(new Command.DeleteAccount(ANN));
        node.write(new Command.CreateAccount(ANN, "another hash"));

        assertThat(run("export", ANN, "--maildir", "M")).isOne();
        assertThat(command.err()).contains("another account");
    }
}
