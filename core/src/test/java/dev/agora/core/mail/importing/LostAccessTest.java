package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Folders;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.Table;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that went back gets its own later backup. It keeps its passwords and rights, so the operator must hear which changes of them are lost. */
class LostAccessTest {
    private static final String ANN = "ann@example.org";
    private static final String EVE = "eve@example.org";

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void eveReadsAnnsMailInBoth() throws IOException {
        try (SingleNodeMail backup = new SingleNodeMail(home.resolve("backup"))) {
            List.of(ANN, EVE).forEach(address -> backup.write(new Command.CreateAccount(address, "hash")));
            add(backup, 2, ObjectKind.SHARED_ACCOUNT, 0, new SharedAccount(new AccountId(1), true).encode());
        }
        Folders.copy(home.resolve("backup"), home.resolve("cluster"));
    }

    @Test
    void namesNothingWhenOnlyMailWasLost() throws IOException {
        assertThat(leftOutAfter(backup -> backup.deliver(ANN, "only in the backup")))
                .isEmpty();
    }

    @Test
    void namesNoShareOfAnOwnerWhoIsGone() throws IOException {
        byte[] stale = new SharedAccount(new AccountId(99), false).encode();

        assertThat(leftOutAfter(backup -> add(backup, 2, ObjectKind.SHARED_ACCOUNT, 0, stale)))
                .isEmpty();
    }

    @Test
    void namesEachAccountWithWhatDiffers() throws IOException {
        List<String> leftOut = leftOutAfter(backup -> {
            backup.write(new Command.SetPassword(ANN, "another hash"));
            backup.write(new Command.SetQuota(ANN, 9_000_000));
            backup.write(new Command.SetEnabled(EVE, false));
            backup.write(new Command.SetObjects(
                    new AccountId(2),
                    ObjectKind.SHARED_ACCOUNT,
                    List.of(new ObjectChange(share(backup), Optional.empty()))));
        });

        assertThat(leftOut)
                .satisfiesExactly(
                        ann -> assertThat(ann).contains("the password, the quota of " + ANN),
                        eve -> assertThat(eve).contains("the ban on logins, the shares of " + EVE));
    }

    @Test
    void namesAnAccountThatWasDeletedButNoneThatIsNewInTheCluster() throws IOException {
        try (SingleNodeMail cluster = new SingleNodeMail(home.resolve("cluster"))) {
            cluster.store.beginEpoch(6, Instant.EPOCH);
            cluster.write(new Command.CreateAccount("new@example.org", "hash"));
        }

        assertThat(leftOutAfter(backup -> backup.write(new Command.DeleteAccount(EVE))))
                .singleElement()
                .asString()
                .contains("the deletion of " + EVE);
    }

    @Test
    void namesTheRoleOfAnAccountThatComesBack() throws IOException {
        List<String> leftOut = leftOutAfter(backup -> {
            backup.write(new Command.CreateAccount("boss@example.org", "a third hash"));
            add(backup, 3, ObjectKind.ADMIN_ROLE, ObjectChange.ONLY, new byte[] {1});
        });

        assertThat(leftOut).singleElement().asString().contains("the role of boss@example.org");
        assertThat(warningsOfImport(work -> work.again().ofBackup())).noneMatch(line -> line.contains("deletion"));
    }

    @Test
    void onlyWarnsOfWhatWasSetAside() throws IOException {
        List<String> warnings =
                warningsAfter(aside -> aside.write(new Command.SetPassword(ANN, "another hash")), work -> work);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("the password of " + ANN)
                .doesNotContain("left out");
    }

    @Test
    void importsTheMailThoughTheRightsCannotBeRead() throws IOException {
        try (SingleNodeMail backup = new SingleNodeMail(home.resolve("backup"))) {
            backup.deliver(ANN, "only in the backup");
        }
        for (Path file : DurableFiles.entries(home.resolve("backup/store/db-1"), "*.sst")) {
            byte[] bytes = Files.readAllBytes(file);
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains("name" + Table.OBJECTS.columnFamily())) {
                bytes[0] ^= 1;
                Files.write(file, bytes);
            }
        }

        assertThat(warningsOfImport(work -> work)).anyMatch(line -> line.contains(EVE + " cannot be compared"));

        try (SingleNodeMail cluster = new SingleNodeMail(home.resolve("cluster"))) {
            assertThat(cluster.inbox(new AccountId(1)).messages()).isOne();
        }
    }

    private static long share(SingleNodeMail node) {
        return node.store
                .read(reads -> reads.objects(new AccountId(2), ObjectKind.SHARED_ACCOUNT))
                .getFirst()
                .id();
    }

    private static void add(SingleNodeMail node, long account, ObjectKind kind, long id, byte[] value) {
        node.write(new Command.SetObjects(
                new AccountId(account), kind, List.of(new ObjectChange(id, Optional.of(value)))));
    }

    private List<String> leftOutAfter(Consumer<SingleNodeMail> lostChanges) throws IOException {
        return warningsAfter(lostChanges, work -> work.again().ofBackup()).stream()
                .filter(line -> line.contains("is left out"))
                .toList();
    }

    private List<String> warningsAfter(Consumer<SingleNodeMail> lostChanges, UnaryOperator<DirectoryImport> kind)
            throws IOException {
        try (SingleNodeMail backup = new SingleNodeMail(home.resolve("backup"))) {
            lostChanges.accept(backup);
        }
        return warningsOfImport(kind);
    }

    private List<String> warningsOfImport(UnaryOperator<DirectoryImport> kind) throws IOException {
        try (SingleNodeMail cluster = new SingleNodeMail(home.resolve("cluster"));
                LogLines log = new LogLines(LostAccess.class.getPackageName())) {
            cluster.store.beginEpoch(7, Instant.EPOCH);
            kind.apply(new DirectoryImport(cluster.importTarget(), Progress.NONE))
                    .run(
                            new UnusedReplica(home.resolve("backup"), new ClusterId(1, 2), Optional.empty()),
                            Optional.of(cluster.store.history()));
            return log.with("WARN", "");
        }
    }
}
