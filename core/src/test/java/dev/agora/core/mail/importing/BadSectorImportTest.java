package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.ClusterId;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.rocks.Damage;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import from a data directory on a failing disk. */
final class BadSectorImportTest {
    private static final String ANN = "ann@example.org";

    /** Each read of a directory fails, as that of a bad sector does. */
    @Test
    void leavesOutALargeMessageWithABadSectorAndImportsTheRest(@TempDir Path home) throws IOException {
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "x".repeat(100_000));
            old.deliver(ANN, "small");
        }
        Path file = Damage.largest(home.resolve("old/blobs"), "");
        Files.delete(file);
        Files.createDirectory(file);
        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            UnusedReplica old = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());

            String told = new DirectoryImport(kept.importTarget(), Progress.NONE).run(old, Optional.empty());

            assertThat(told).contains("1 messages stored", "1 left out");
        }
    }

    @Test
    void leavesOutTheMessagesOfADamagedBlockAndImportsTheRest(@TempDir Path home) throws IOException {
        Random random = new Random(1);
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            for (int mail = 0; mail < 50; mail++) {
                old.deliver(ANN, new BigInteger(15_000, random).toString(Character.MAX_RADIX));
            }
            var _ = old.store.checkpoint(home.resolve("flushed"));
        }
        Damage.flip(Damage.largest(home.resolve("old/store"), ".sst"), 50_000);

        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            UnusedReplica old = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
            String told = new DirectoryImport(kept.importTarget(), Progress.NONE).run(old, Optional.empty());

            assertThat(told).containsPattern("4[0-9] messages stored").containsPattern("[1-9] left out");
        }
    }

    @Test
    void takesALackingFileFromTheCluster(@TempDir Path home) throws IOException {
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "x".repeat(100_000));
        }
        Files.move(
                home.resolve("old/blobs"),
                Files.createDirectories(home.resolve("kept")).resolve("blobs"));

        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            UnusedReplica old = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
            String told = new DirectoryImport(kept.importTarget(), Progress.NONE).run(old, Optional.empty());

            assertThat(told).contains("1 messages stored");
        }
    }
}
