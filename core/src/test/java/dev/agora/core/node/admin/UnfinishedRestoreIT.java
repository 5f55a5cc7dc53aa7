package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminServer;
import dev.agora.core.admin.AdminServers;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.importing.Progress;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.Listing;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.CommandLine;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.ScramLogins;
import dev.agora.core.security.StoredScram;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a cluster answers while a restore has brought Ann back, and Bob not yet. */
class UnfinishedRestoreIT {
    private static final String ANN = "ann@example.org";
    private static final String BOB = "bob@example.org";
    private static final ClusterId FORMER = new ClusterId(0, 1);

    @TempDir
    private Path home = Path.of("");

    private SingleNodeMail node;
    private Imports imports;

    @BeforeEach
    void start() {
        Path data = home.resolve("data");
        node = new SingleNodeMail(data);
        imports = new Imports(data, node.store, node.writer, node.log, node.bodies, Optional::empty, () -> {});
    }

    @AfterEach
    void stop() {
        imports.close();
        node.close();
    }

    private void restoreAnn() throws IOException {
        var _ = imports.restore(backupOfAnn(), FORMER, Progress.NONE);
    }

    private Path backupOfAnn() {
        Path backup = home.resolve("backup");
        try (SingleNodeMail former = new SingleNodeMail(backup)) {
            former.write(new Command.CreateAccount(ANN, "hash"));
        }
        return backup;
    }

    @Test
    void defersMailForUnknownAddressesUntilTheRestoreEnds() throws IOException {
        restoreAnn();

        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Found.class);
        assertThat(node.delivery.resolve(BOB))
                .isInstanceOfSatisfying(
                        Resolution.Unavailable.class,
                        deferred -> assertThat(deferred.reason()).contains("restore"));

        imports.restored(FORMER);

        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.NoSuchUser.class);
    }

    @Test
    void remembersThatMailCameBeforeAnyAccount() throws IOException {
        assertThat(node.delivery.foundNoAccounts()).isFalse();

        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Unavailable.class);
        assertThat(node.delivery.foundNoAccounts()).isTrue();

        restoreAnn();
        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Found.class);
        assertThat(node.delivery.foundNoAccounts()).isFalse();
    }

    @Test
    void defersMailForUnknownAddressesUntilAMergeEnds() throws IOException {
        node.write(new Command.CreateAccount(BOB, "hash"));

        imports.expectMerge(FORMER);

        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Unavailable.class);
        assertThat(imports.mayRestore(FORMER)).as("a repeat brings no roles").isFalse();

        var _ = imports.merge(backupOfAnn(), FORMER, Progress.NONE);

        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Found.class);
        assertThat(node.delivery.resolve("nobody@example.org")).isInstanceOf(Resolution.NoSuchUser.class);
    }

    @Test
    void leavesARestoreUnfinishedWhenAnotherBackupIsMerged() throws IOException {
        restoreAnn();
        ClusterId third = new ClusterId(0, 3);

        imports.expectMerge(third);
        var _ = imports.merge(home.resolve("backup"), third, Progress.NONE);

        assertThat(imports.mayRestore(FORMER)).isTrue();
    }

    /** Else the second one would end the first, and mail for the accounts that are on their way would bounce. */
    @Test
    void beginsNoSecondRestoreWhileTheFilesOfOneArrive() throws Exception {
        ClusterId third = new ClusterId(0, 3);
        imports.expectRestore(FORMER);

        assertThat(imports.mayRestore(third)).isFalse();
        assertThat(imports.mayRestore(FORMER)).isTrue();

        var _ = imports.abandon(JsonNodeFactory.instance.objectNode());
        assertThat(imports.mayRestore(third)).isTrue();
    }

    @Test
    void refusesARestoreThatAnotherNodeHasOvertaken() {
        ClusterId third = new ClusterId(0, 3);
        var note = new Command.PutSetting(MailReads.RESTORING, FORMER.toString().getBytes(StandardCharsets.US_ASCII));
        node.log.before(Command.SwapSettings.class, () -> node.log.commitElsewhere(note));

        assertThatThrownBy(() -> imports.expectRestore(third)).hasMessageContainingAll(FORMER.toString(), "--abandon");
        assertThat(imports.beingRestored()).contains(FORMER.toString());
    }

    /** The first one went on, on another node, after an operator had given it up. */
    @Test
    void endsNoRestoreButItsOwn() throws Exception {
        ClusterId third = new ClusterId(0, 3);
        restoreAnn();
        var _ = imports.abandon(JsonNodeFactory.instance.objectNode());
        imports.expectRestore(third);

        imports.restored(FORMER);

        assertThat(imports.beingRestored()).contains(third.toString());
        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.Unavailable.class);
    }

    @Test
    void givesTheRolesBackBeforeAnyMail() throws IOException {
        Path backup = backupOfAnn();
        try (SingleNodeMail former = new SingleNodeMail(backup)) {
            var _ = former.accounts.edit(ANN).setRole(AdminRole.ADMIN);
            former.deliver(ANN, "text");
        }
        List<AdminRole> seen = new CopyOnWriteArrayList<>();
        node.log.before(
                Command.Append.class,
                () -> seen.add(node.accounts
                        .list(Listing.Request.FIRST)
                        .rows()
                        .getFirst()
                        .role()));

        var _ = imports.restore(backup, FORMER, Progress.NONE);

        assertThat(seen).containsExactly(AdminRole.ADMIN);
    }

    @Test
    void namesAFolderSetAsideThatCannotBeRead() throws IOException {
        Path folder = Files.createDirectories(home.resolve("data/aside/1"));
        Files.writeString(folder.resolve("identity"), "damaged");
        node.write(new Command.CreateAccount(ANN, "hash"));

        imports.start(node.loss);

        assertThat(node.loss.words().orElseThrow()).contains("not imported yet", folder + "/identity is corrupt");
        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.Unavailable.class);
    }

    @Test
    void saysOnAFrontEndThatAnImportWaits() throws IOException {
        try (DataDirectory former = DataDirectory.open(
                home.resolve("data/aside/1"), Optional.empty(), new NodeId(1), RandomSource.secure())) {
            former.change(empty -> empty.joined(new ClusterEpoch(FORMER, 0)).started());
        }

        imports.startOnFrontEnd(node.loss);

        assertThat(node.loss.isImportDue()).isTrue();
        assertThat(node.loss.words().orElseThrow()).contains("not imported yet", "start it as a replica");
    }

    /** Ten such logins would block an office, and the block would outlast the restore. */
    @Test
    void countsNoLoginOfAMissingAccountAsAGuess() throws IOException {
        LoginOutcome noGuess = new LoginOutcome.Denied(true);
        ScramLogins scram = new StoredScram(node.logins, () -> TestKeys.named("of the salts"));
        assertThat(node.logins.verify(BOB, "of his phone")).isEqualTo(noGuess);

        restoreAnn();

        assertThat(node.logins.verify(BOB, "of his phone")).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(node.logins.verify(BOB, "of his laptop")).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(scram.verify(new ScramLogins.Proof(BOB, scram.salting(BOB), "", ""), Optional.empty())
                        .outcome())
                .isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(node.logins.verify(ANN, "a guess")).isEqualTo(new LoginOutcome.Denied());
        imports.restored(FORMER);
        assertThat(node.logins.verify(BOB, "a guess")).isEqualTo(new LoginOutcome.Denied());
    }

    @Test
    void refusesUnknownAddressesOnceTheRestoreIsAbandoned() throws Exception {
        restoreAnn();
        CommandLine command = new CommandLine();
        var commands =
                new AdminServer.Commands(Map.of("x:Backup/abandonRestore", imports::abandon), Map.of(), Map.of());
        try (AdminServer _ = AdminServer.start(home.resolve("data"), commands, AdminServers.NO_TRAIL)) {
            assertThat(command.run(home, "restore", "backup", "--abandon")).isEqualTo(ExitCode.USAGE);
            assertThat(command.run(home, "restore")).isEqualTo(ExitCode.USAGE);

            assertThat(command.run(home, "restore", "--abandon", "--data.path=data"))
                    .as(command.err())
                    .isZero();
        }

        assertThat(command.out()).contains("given up");
        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Found.class);
        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.NoSuchUser.class);
        assertThat(imports.mayRestore(FORMER)).isFalse();
    }

    @Test
    void defersUnknownAddressesUntilWhatWasSetAsideIsImported() throws IOException {
        node.write(new Command.CreateAccount(ANN, "hash"));
        setBobAside();

        imports.start(node.loss);

        assertThat(node.delivery.resolve(BOB)).isNotInstanceOf(Resolution.NoSuchUser.class);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> node.delivery.resolve("nobody@example.org") instanceof Resolution.NoSuchUser);
        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.Found.class);
    }

    @Test
    void importsWhatWasSetAsideBesideAFolderThatCannotBeRead() throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("data/aside/1")).resolve("identity"), "damaged");
        node.write(new Command.CreateAccount(ANN, "hash"));
        setBobAside();

        imports.start(node.loss);

        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> node.delivery.resolve(BOB) instanceof Resolution.Found);
        assertThat(node.delivery.resolve("nobody@example.org")).isInstanceOf(Resolution.Unavailable.class);
    }

    @Test
    void countsNoLoginOfAnAccountThatMayStillBeSetAside() {
        node.write(new Command.CreateAccount(ANN, "hash"));
        node.loss.importWaits(Optional.of("the folder cannot be read"));

        assertThat(node.logins.verify(BOB, "of his phone")).isInstanceOf(LoginOutcome.Unavailable.class);
    }

    @Test
    void importsADirectoryByTheCommandAndNamesWhatItLeavesOut() throws Exception {
        Path folder = home.resolve("old");
        try (DataDirectory directory =
                        DataDirectory.open(folder, Optional.empty(), new NodeId(1), RandomSource.secure());
                SingleNodeMail former = new SingleNodeMail(folder)) {
            directory.change(empty -> empty.joined(new ClusterEpoch(FORMER, 0)).started());
            former.write(new Command.CreateAccount(ANN, "hash"));
            former.write(new Command.SetAlias(ANN, BOB, true));
            former.deliver(ANN, "text");
        }
        node.write(new Command.CreateAccount(BOB, "another hash"));
        CommandLine command = new CommandLine();
        var commands = new AdminServer.Commands(Map.of(), Map.of(), Map.of("x:Replica/import", imports::byHand));

        try (AdminServer _ = AdminServer.start(home.resolve("data"), commands, AdminServers.NO_TRAIL)) {
            assertThat(command.run(home, "import", "old", "--data.path=data")).isEqualTo(ExitCode.FAILURE);
        }

        assertThat(command.err()).contains("left out: ", BOB, "Keep " + folder);
        assertThat(command.out()).contains("1 accounts made, 1 messages stored");
    }

    @Test
    void defersUnknownAddressesUntilTheLastOfTwoMergesEnds() throws IOException {
        ClusterId third = new ClusterId(0, 3);
        imports.expectMerge(FORMER);
        imports.expectMerge(third);

        var _ = imports.merge(backupOfAnn(), FORMER, Progress.NONE);
        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.Unavailable.class);

        var _ = imports.merge(home.resolve("backup"), third, Progress.NONE);
        assertThat(node.delivery.resolve(BOB)).isInstanceOf(Resolution.NoSuchUser.class);
    }

    /** Bob is deleted when the merge tells of his lacking alias, which is before any mail. */
    @Test
    void goesOnBehindAnAccountThatWasDeletedMeanwhile() throws IOException {
        Path backup = home.resolve("backup");
        try (SingleNodeMail former = new SingleNodeMail(backup)) {
            for (String address : List.of(ANN, BOB, "carl@example.org")) {
                former.write(new Command.CreateAccount(address, "hash"));
                former.deliver(address, "text");
            }
            former.write(new Command.SetAlias(BOB, "robert@example.org", true));
            AccountId bob =
                    former.store.read(reads -> reads.account(BOB)).orElseThrow().id();
            former.write(new Command.CreateMailbox(bob, "Old"));
            MailboxId old = former.store
                    .read(reads -> reads.mailbox(bob, "Old"))
                    .orElseThrow()
                    .id();
            var _ = former.mail.append(
                    bob,
                    old,
                    List.of(new MailService.NewMail(former.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH)));
        }
        node.write(new Command.CreateAccount(BOB, "hash"));
        Progress deleting = new Progress() {
            @Override
            public void done(int stored, int present) {}

            @Override
            public void leftOut(String source, String reason) {
                var _ = node.writer.write(new Command.DeleteAccount(BOB));
            }
        };

        assertThat(imports.merge(backup, FORMER, deleting)).contains("2 messages stored");
    }

    @Test
    void defersUnknownAddressesUntilTheImportOfADirectoryHasMadeAllAccounts() throws IOException {
        node.write(new Command.CreateAccount(BOB, "hash"));
        UnusedReplica old = new UnusedReplica(backupOfAnn(), FORMER, Optional.empty());
        Progress ended = new Progress() {
            @Override
            public void done(int stored, int present) {
                throw new CancellationException("the operator has ended the command");
            }

            @Override
            public void leftOut(String source, String reason) {}
        };

        assertThatThrownBy(() -> imports.ofDirectory(FORMER, ended).run(old, Optional.empty()))
                .isInstanceOf(CancellationException.class);
        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Unavailable.class);

        var _ = imports.ofDirectory(FORMER, Progress.NONE).run(old, Optional.empty());
        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.Found.class);
        assertThat(node.delivery.resolve("nobody@example.org")).isInstanceOf(Resolution.NoSuchUser.class);
    }

    @Test
    void callsNoFolderImportedOfWhichMailWasLeftOut() throws IOException {
        Path aside = home.resolve("data/aside/former");
        setBobAside();
        try (SingleNodeMail former = new SingleNodeMail(aside)) {
            former.deliver(BOB, "x".repeat(100_000));
        }
        DurableFiles.deleteTree(aside.resolve("blobs"));

        imports.start(node.loss);

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !node.loss.isImportDue());
        assertThat(aside.resolve("imported")).doesNotExist();
        assertThat(aside.resolve("incomplete")).content().contains("1 left out");
        assertThat(UnusedReplica.awaitsImport(aside)).isFalse();
    }

    @Test
    void importsNothingBeforeItHasCaughtUp() {
        node.log.confirmsNoReads = true;

        assertThatThrownBy(() -> imports.merge(backupOfAnn(), FORMER, Progress.NONE))
                .hasMessageContaining("has not caught up");
    }

    private void setBobAside() throws IOException {
        Path aside = home.resolve("data/aside/former");
        try (DataDirectory directory =
                        DataDirectory.open(aside, Optional.empty(), new NodeId(1), RandomSource.secure());
                SingleNodeMail former = new SingleNodeMail(aside)) {
            directory.change(empty -> empty.alone(new ClusterEpoch(FORMER, 0)));
            former.write(new Command.CreateAccount(BOB, "hash"));
        }
    }
}
