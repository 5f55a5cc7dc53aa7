package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.node.CommandLine;
import dev.agora.core.store.command.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code agora backup} on a node that has lost its majority. */
class UnconfirmedBackupIT {
    private static final String KEY = "a key that many nodes have";
    private static final String SOURCE = "--data.path=data/source";

    @TempDir
    private Path home = Path.of("");

    private final CommandLine command = new CommandLine();
    private BackupNode source;

    @BeforeEach
    void loseTheMajorityAfterABackup() throws Exception {
        source = new BackupNode(home, "source", 1, KEY);
        source.mail.write(new Command.CreateAccount(BackupNode.ANN, "hash"));
        assertThat(command.run(home, "backup", "former", SOURCE)).isZero();
        source.deliver("small");
        source.deliver("x".repeat(100_000));
        source.mail.log.hasMajority = false;
    }

    @AfterEach
    void close() {
        source.close();
    }

    @Test
    void savesWhatTheNodeHasAndSaysSo() throws Exception {
        assertThat(command.run(home, "backup", "last", SOURCE)).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("that is what this node has");
        assertThat(command.run(home, "backup", "verify", "last")).isZero();
        assertThat(command.out()).contains("all whole", "made without a majority");

        try (BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            assertThat(command.run(home, "restore", "last", "--data.path=data/target"))
                    .isZero();
            assertThat(target.messages()).hasSize(2).isEqualTo(source.messages());
            assertThat(target.account().passwordHash()).isEqualTo("hash");
        }
    }

    @Test
    void replacesNoFormerBackup() throws Exception {
        String list = Files.readString(home.resolve("former/SHA256SUMS"));

        assertThat(command.run(home, "backup", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("cannot confirm", "name a new directory");
        assertThat(home.resolve("former/SHA256SUMS")).hasContent(list);

        Files.delete(home.resolve("former/SHA256SUMS"));
        assertThat(command.run(home, "backup", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("may hold newer mail");
    }
}
