package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.node.CommandLine;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code agora backup} and {@code agora restore}, from the command line to the store and back. */
class BackupsIT {
    private static final String ANN = BackupNode.ANN;
    private static final String KEY = "a key that many nodes have";

    @TempDir
    private Path home = Path.of("");

    private final CommandLine command = new CommandLine();

    private int run(String... arguments) {
        return command.run(home, arguments);
    }

    private void fill(BackupNode node) throws IOException {
        node.certify("mail.example.org", 10);
        node.mail.write(new Command.CreateAccount(ANN, "hash"));
        node.mail.write(new Command.SetAlias(ANN, "info@example.org", true));
        node.mail.write(new Command.SetQuota(ANN, 1_000_000));
        node.mail.write(new Command.CreateMailbox(node.account().id(), "empty/too"));
        node.deliver("small");
        node.deliver("x".repeat(100_000));
    }

    @Test
    void givesAnEmptyClusterEverythingBack() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source"))
                    .as(command.err())
                    .isZero();

            assertThat(run("restore", "saved", "--data.path=data/target"))
                    .as(command.err())
                    .isZero();

            assertThat(target.messages()).hasSize(2).isEqualTo(source.messages());
            assertThat(target.mailboxes()).isEqualTo(source.mailboxes());
            assertThat(target.account().aliases()).containsExactly("info@example.org");
            assertThat(target.account().passwordHash()).isEqualTo("hash");
            assertThat(target.account().storage()).isEqualTo(source.account().storage());
            assertThat(target.chains()).hasSize(1).isEqualTo(source.chains());
            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("cluster " + "0".repeat(31) + "1", "--merge");
            assertThat(run("restore", "saved", "--merge", "--data.path=data/target"))
                    .isZero();
            assertThat(target.messages()).hasSize(2);
            assertThat(target.resyncs)
                    .as("front ends read anew after the restore's mail, after its certificates, and after the merge")
                    .hasValue(3);
        }
    }

    @Test
    void givesNoIdAgainThatClientsMayRemember() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode first = new BackupNode(home, "first", 2, KEY);
                BackupNode second = new BackupNode(home, "second", 3, KEY)) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            source.deliver("after the backup");

            assertThat(run("restore", "saved", "--data.path=data/first")).isZero();
            first.deliver("after the restore");
            assertThat(run("restore", "saved", "--data.path=data/second")).isZero();

            assertThat(first.ids()).doesNotContainAnyElementsOf(source.ids());
            assertThat(second.ids()).doesNotContainAnyElementsOf(source.ids()).doesNotContainAnyElementsOf(first.ids());
        }
    }

    @Test
    void refusesTokensFromBeforeTheRestore() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            fill(source);
            String token = source.token();
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            assertThat(run("restore", "saved", "--data.path=data/target")).isZero();

            assertThat(source.tokens.verify(token, Use.PROGRAM)).isInstanceOf(LoginOutcome.Accepted.class);
            assertThat(target.tokens.verify(token, Use.PROGRAM)).isInstanceOf(LoginOutcome.Denied.class);
            assertThat(target.tokens.verify(target.token(), Use.PROGRAM)).isInstanceOf(LoginOutcome.Accepted.class);
        }
    }

    @Test
    void givesMergedMailNoIdOfTheOtherCluster() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            fill(source);
            target.mail.write(new Command.CreateAccount(ANN, "hash"));
            List<String> own = target.ids();
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            assertThat(run("restore", "saved", "--merge", "--data.path=data/target"))
                    .isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("alias info@example.org of " + ANN);
            assertThat(target.ids())
                    .containsAll(own)
                    .filteredOn(id -> !own.contains(id))
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(source.ids());
        }
    }

    @Test
    void copiesOnlyNewLargeMessagesAndFindsDamage() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY)) {
            fill(source);
            assertThat(run("backup", "saved")).isZero();
            source.deliver("y".repeat(100_000));

            assertThat(run("backup", "saved", "--json")).isZero();

            JsonNode outcome = new ObjectMapper().readTree(command.out());
            assertThat(outcome.path("copied").asInt())
                    .as("a large message and tables of the store are there already: %s", outcome)
                    .isLessThan(outcome.path("files").asInt() - 1);
            assertThat(blobs()).hasSize(2);
            assertThat(run("backup", "verify", "saved")).isZero();
            assertThat(command.out()).contains("all whole").containsPattern("at entry \\d+ of \\d{4}-");
            assertThat(run("backup", "verify", "saved", "--json")).isZero();
            assertThat(new ObjectMapper().readTree(command.out()).get("problems"))
                    .isEmpty();
            try (Stream<Path> states = Files.list(home.resolve("saved"))) {
                assertThat(states.map(file -> file.getFileName().toString()))
                        .containsExactlyInAnyOrder("SHA256SUMS", "backup.lock", "blobs", "state-2");
            }
            Path sums = home.resolve("saved/SHA256SUMS");
            List<String> lines = Files.readAllLines(sums);
            Files.write(sums, lines.subList(0, lines.size() - 2));
            assertThat(run("backup", "verify", "saved")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("SHA256SUMS is cut off");
            Files.write(sums, lines);
            Files.writeString(blobs().getFirst(), "damage");
            Files.delete(blobs().getLast());
            assertThat(run("backup", "verify", "saved")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("is damaged", "is missing");
        }
    }

    private List<Path> blobs() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("saved/blobs"))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @Test
    void refusesTheBackupOfAClusterWithAnotherKey() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, "another key that is long enough")) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("0".repeat(31) + "1", "0".repeat(31) + "2", "cluster.key");
            boolean hasAccounts = target.mail.store.read(reads -> reads.hasAccounts());
            assertThat(hasAccounts).isFalse();

            target.mail.write(new Command.CreateAccount("own@example.org", "hash"));
            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);
            assertThat(run("restore", "saved", "--merge", "--data.path=data/target"))
                    .isZero();
        }
    }

    @Test
    void tellsAClusterThatWentBackToRepeatTheChangeOfItsKey() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, "the key after the change");
                BackupNode target = new BackupNode(home, "target", 1, KEY)) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("agora cluster key add").doesNotContain("start the nodes");
            assertThat(target.resyncs).hasValue(0);
        }
    }

    @Test
    void opensOlderCertificatesOnANodeThatHasOnlyTheNewKey() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, "the next key")) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            ClusterKey next = TestKeys.named("the next key");
            byte[] former = BackupNode.secret(
                            home, KeyRing.of(TestKeys.named(KEY)).add(next))
                    .sealFormer(target.mail.store, next);
            target.mail.write(new Command.PutSetting(StoreSecret.FORMER, former));

            assertThat(run("restore", "saved", "--data.path=data/target"))
                    .as(command.err())
                    .isZero();

            assertThat(target.chains()).hasSize(1).isEqualTo(source.chains());
        }
    }

    @Test
    void passesOverOlderExpiredAndUnreadableCertificates() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            source.certify("mail.example.org", 10);
            source.certify("expired.example.org", 400);
            target.certify("mail.example.org", 0);
            List<KeyedChain> renewed = target.chains();
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            assertThat(run("restore", "saved", "--data.path=data/target")).isZero();

            assertThat(target.chains()).isEqualTo(renewed);

            SecretSealer lost =
                    BackupNode.secret(home, KeyRing.of(TestKeys.named("lost"))).secrets(source.mail.store);
            new StoredCertificates(source.mail.store, source.mail.writer, lost, WallClock.system())
                    .put(renewed.getFirst());
            source.certify("imap.example.org", 10);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("1 left out", "agora certificate add");
            assertThat(target.chains()).hasSize(2);
        }
    }

    @Test
    void bringsRecentMailBackToItsOwnEmptiedCluster() throws Exception {
        try (BackupNode node = new BackupNode(home, "source", 1, KEY)) {
            fill(node);
            List<String> before = node.messages();
            assertThat(run("backup", "saved")).isZero();
            for (int round = 0; round < 2; round++) {
                node.mail.write(new Command.DeleteAccount(ANN));
                assertThat(run("backup", "saved")).isEqualTo(ExitCode.FAILURE);

                assertThat(run("restore", "saved")).as(command.err()).isZero();

                assertThat(node.messages()).isEqualTo(before);
            }
        }
    }

    @Test
    void bringsMailBackWhoseRestoredAccountWasDeleted() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            assertThat(run("restore", "saved", "--data.path=data/target")).isZero();
            for (boolean isMadeByHand : List.of(false, true)) {
                target.mail.write(new Command.DeleteAccount(ANN));
                if (isMadeByHand) {
                    target.mail.write(new Command.CreateAccount(ANN, "hash"));
                    target.mail.write(new Command.SetAlias(ANN, "info@example.org", true));
                }

                assertThat(run("restore", "saved", "--merge", "--data.path=data/target"))
                        .isZero();

                assertThat(target.messages()).isEqualTo(source.messages());
            }
        }
    }

    @Test
    void saysThatItsOwnClusterGetsNothingDeletedBack() throws Exception {
        try (BackupNode node = new BackupNode(home, "source", 1, KEY)) {
            fill(node);
            assertThat(run("backup", "saved")).isZero();

            assertThat(run("restore", "saved")).as(command.err()).isZero();

            assertThat(command.out()).contains("0 messages stored", "stays deleted", "--account");
        }
    }

    @Test
    void keepsTheBackupOfAnotherCluster() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode _ = new BackupNode(home, "empty", 2, KEY)) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            assertThat(run("backup", "saved", "--data.path=data/empty")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("0".repeat(31) + "1", "0".repeat(31) + "2");
            assertThat(blobs()).hasSize(1);
        }
    }

    @Test
    void restoresAllButDamagedLargeMessagesAndNamesThem() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            fill(source);
            source.deliver("y".repeat(100_000));
            source.deliver("z".repeat(100_000));
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            Files.writeString(blobs().getFirst(), "damage", StandardOpenOption.WRITE);
            Files.delete(blobs().getLast());

            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("2 left out", ANN, "lost or damaged");
            assertThat(target.messages()).hasSize(2).isSubsetOf(source.messages());
        }
    }

    @Test
    void keepsInTheBackupWhatTheClusterHasLost() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY)) {
            fill(source);
            assertThat(run("backup", "saved")).isZero();
            Path saved = blobs().getFirst();
            Files.delete(
                    home.resolve("data/source").resolve(home.resolve("saved").relativize(saved)));

            assertThat(run("backup", "saved")).as(command.err()).isZero();
            assertThat(run("backup", "other")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("1 messages are lost or damaged");
            assertThat(saved).isNotEmptyFile();
            assertThat(run("backup", "verify", "other")).isZero();
            assertThat(command.out()).contains("all whole; it may lack 1 messages");
        }
    }

    /** A wait for each would take 1,000 s. */
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void waitsOnlyForTheFirstOfManyLostMessages() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY)) {
            source.mail.write(new Command.CreateAccount(ANN, "hash"));
            for (int number = 0; number < 100; number++) {
                source.deliver(number + "x".repeat(100_000));
            }
            DurableFiles.deleteTree(home.resolve("data/source/blobs"));

            assertThat(run("backup", "saved")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("100 messages are lost or damaged");
        }
    }

    @Test
    void saysWhyTheFilesOfABackupDidNotArrive() throws Exception {
        try (BackupNode node = new BackupNode(home, "source", 1, KEY)) {
            fill(node);
            node.deliver("more than the socket holds ".repeat(30_000));
            Files.createDirectories(home.resolve("data/source/backup.tmp/store/left"));
            assertThat(run("backup", "saved")).as("after a failed one").isZero();
            Files.createDirectories(home.resolve("data/source/backup.tmp/store/db-1/CURRENT"));

            assertThat(run("restore", "saved")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("db-1/CURRENT");

            Path sums = home.resolve("saved/SHA256SUMS");
            Files.write(sums, Files.readAllLines(sums).subList(0, 5));
            assertThat(run("restore", "saved")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("SHA256SUMS is cut off", "nothing was restored");
        }
    }

    @Test
    void saysWhatIsMissing() throws IOException {
        Files.createFile(home.resolve("SHA256SUMS"));
        assertThat(run("backup", "verify", ".")).isEqualTo(ExitCode.FAILURE);
        assertThat(run("backup")).isEqualTo(ExitCode.USAGE);
        assertThat(run("backup", "verify", "nowhere")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("holds no whole backup");
        assertThat(run("restore", "nowhere")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("holds no whole backup");
    }

    @Test
    void restoresAllMailOfAnAccountOverItsQuota() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            source.mail.write(new Command.CreateAccount(ANN, "hash"));
            source.mail.fill(source.account().id(), 300, number -> "Subject: " + number + "\r\n\r\n");
            source.mail.write(new Command.SetQuota(ANN, 100));
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();

            target.mail.write(new Command.FormatVersion(LogFormats.FINAL_REMOVALS));
            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("finish the upgrade").doesNotContain("left out");

            target.mail.useLatestFormat();
            assertThat(run("restore", "saved", "--data.path=data/target"))
                    .as(command.err())
                    .isZero();
            assertThat(target.messages()).hasSize(300).isEqualTo(source.messages());
            assertThat(target.account().storage()).isEqualTo(source.account().storage());
        }
    }

    @Test
    void refusesTheBackupOfALaterVersionBeforeMailIsDeferredForIt() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            source.mail.write(new Command.CreateAccount(ANN, "hash"));
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            Path sums = home.resolve("saved/SHA256SUMS");
            Files.writeString(sums, Files.readString(sums).replaceFirst("# format \\d+", "# format 999"));

            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("the backup has log format 999", "install the version that made it");
            assertThat(target.mail.store.read(MailReads::isRestoring)).isFalse();
        }
    }

    @Test
    void takesNoBackupIntoTheReserveOfItsDisk() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            source.mail.write(new Command.CreateAccount(ANN, "hash"));
            source.deliver("x".repeat(2_000_000));
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            target.mail.noSpace = Optional.of("the disk is short of space");

            assertThat(run("restore", "saved", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("short of space", "Make room");
            assertThat(target.mail.store.read(MailReads::isRestoring)).isTrue();
        }
    }

    @Test
    void keepsABackupThatHasWhatTheClusterHasLost() throws Exception {
        try (BackupNode source = new BackupNode(home, "source", 1, KEY);
                BackupNode old = new BackupNode(home, "old", 1, KEY)) {
            fill(source);
            assertThat(run("backup", "saved", "--data.path=data/source")).isZero();
            old.mail.store.beginEpoch(7, Instant.EPOCH);
            old.mail.write(new Command.CreateAccount(ANN, "hash"));
            assertThat(run("backup", "saved", "--data.path=data/old")).isEqualTo(ExitCode.FAILURE);
            while (old.mail.store.appliedIndex() <= source.mail.store.appliedIndex()) {
                old.mail.write(new Command.SetQuota(ANN, 0));
            }

            assertThat(run("backup", "saved", "--data.path=data/old")).isEqualTo(ExitCode.FAILURE);

            assertThat(command.err()).contains("changes that this cluster has lost");
            assertThat(blobs()).hasSize(1);
        }
    }
}
