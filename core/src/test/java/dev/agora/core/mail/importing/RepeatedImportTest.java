package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.security.ReplicatedAccounts.Sharing;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports of a directory into a cluster that has its account, or had it. */
class RepeatedImportTest {
    private static final String ANN = "ann@example.org";
    private static final String BOB = "bob@example.org";
    private static final String INFO = "info@example.org";

    private UnusedReplica source;
    private SingleNodeMail kept;

    @BeforeEach
    void start(@TempDir Path home) {
        source = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
        try (SingleNodeMail old = new SingleNodeMail(source.folder())) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.write(new Command.SetAlias(ANN, INFO, true));
            old.write(new Command.CreateAccount(BOB, "hash"));
            old.accounts.share(BOB, ANN, Sharing.READ);
            old.write(new Command.CreateMailbox(new AccountId(1), "work"));
            old.deliver("ann+work@example.org", "text");
        }
        kept = new SingleNodeMail(home.resolve("kept"));
    }

    @AfterEach
    void stop() {
        kept.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, "eve@example.org"})
    void givesASuccessorNothingOfADeletedUser(String successor) throws IOException {
        run(unasked().again().whole());
        kept.write(new Command.DeleteAccount(ANN));
        kept.write(new Command.CreateAccount(successor, "another hash"));
        if (!successor.equals(ANN)) {
            kept.write(new Command.SetAlias(successor, ANN, true));
        }

        assertThat(run(unasked().again().whole())).contains(" 0 messages stored", "1 left out");

        assertThat(account(INFO)).isEmpty();
        assertThat(kept.objects.accounts(account(ANN).orElseThrow().id())).hasSize(1);
    }

    @Test
    void undoesNoChangeWhenARestoreRunsAgain() throws IOException {
        run(unasked().again().whole());
        kept.write(new Command.SetAlias(ANN, INFO, false));
        AccountId ann = account(ANN).orElseThrow().id();
        assertThat(kept.objects.accounts(ann)).hasSize(2);
        kept.accounts.share(BOB, ANN, Sharing.NONE);

        assertThat(run(unasked().again().whole())).doesNotContain("left out");

        assertThat(account(INFO)).isEmpty();
        assertThat(kept.objects.accounts(ann)).hasSize(1);
    }

    @Test
    void bringsADeletedAccountBackOnlyWhenAsked() throws IOException {
        run(unasked());
        kept.write(new Command.DeleteAccount(ANN));

        run(unasked());
        assertThat(account(ANN)).isEmpty();

        run(unasked().again());
        assertThat(account(INFO)).map(StoredAccount::address).contains(ANN);
    }

    @Test
    void namesAnAliasThatAPresentAccountLacks() throws IOException {
        kept.write(new Command.CreateAccount(ANN, "hash"));
        DirectoryImport work = unasked();

        assertThat(run(work)).contains("1 messages stored");

        assertThat(work.leftOut()).isOne();
        assertThat(account(INFO)).isEmpty();
    }

    @Test
    void usesTheInboxWhenNoFurtherMailboxIsAllowed() throws IOException {
        kept.write(new Command.CreateAccount(ANN, "hash"));
        AccountId ann = account(ANN).orElseThrow().id();
        for (String letter : List.of("a", "b", "c", "d")) {
            kept.writeMany(2500, number -> new Command.CreateMailbox(ann, letter + number));
        }

        assertThat(run(unasked())).contains("1 messages stored", "2 left out");

        assertThat(kept.inbox(ann).messages()).isOne();
    }

    @Test
    void leavesDeletedMailDeletedAfterAnotherAccountHasGone() throws IOException {
        run(unasked().again());
        AccountId ann = account(ANN).orElseThrow().id();
        kept.mail.delete(ann, "work");
        kept.write(new Command.DeleteAccount(BOB));

        assertThat(run(unasked().again())).contains("0 messages stored, 1 were there already");
    }

    @Test
    void bringsADeletedAccountOfTheOwnClusterBackWithMail() throws IOException {
        Optional<History> own = Optional.of(new History(List.of(), 0));
        unasked().run(source, own);
        kept.write(new Command.DeleteAccount(ANN));

        assertThat(unasked().again().run(source, own)).contains("1 accounts made, 1 messages stored");
    }

    @Test
    void givesNothingToAnAccountThatWasAddedWhileTheBackupArrived() throws IOException {
        kept.write(new Command.CreateAccount(ANN, "another hash"));

        assertThat(run(unasked().again().whole())).contains(" 0 messages stored", "1 left out");
    }

    @Test
    void givesASuccessorNothingOfAHalfRestoredUser() throws IOException {
        var _ = begunMarkOfAnn();
        kept.write(new Command.CreateAccount(ANN, "another hash"));

        assertThat(run(unasked().again().whole())).contains(" 0 messages stored", "1 left out");
        assertThat(account(INFO)).isEmpty();
    }

    @Test
    void leavesAnAccountDeletedThatOnlyGotMail() throws IOException {
        kept.write(new Command.CreateAccount(ANN, "another hash"));
        run(unasked());
        kept.write(new Command.DeleteAccount(ANN));

        run(unasked());

        assertThat(account(ANN)).isEmpty();
    }

    @Test
    void makesNoAccountOnceTheCommandHasEnded() {
        Progress gone = new Progress() {
            @Override
            public void done(int stored, int present) {
                throw new UncheckedIOException(new IOException("gone"));
            }

            @Override
            public void leftOut(String source, String reason) {
                done(0, 0);
            }
        };

        assertThatThrownBy(() -> run(new DirectoryImport(kept.importTarget(), gone)))
                .hasMessageContaining("gone");
        assertThat(account(ANN)).isEmpty();
    }

    @Test
    void finishesAHalfRestoredUserWhosePasswordWasChanged() throws IOException {
        ImportMark mark = begunMarkOfAnn();
        kept.write(new Command.CreateAccount(ANN, "her next hash"));
        mark.creation().finish(account(ANN).orElseThrow().id());

        assertThat(run(unasked().again().whole())).doesNotContain("left out");
        assertThat(account(INFO)).isPresent();
    }

    private ImportMark begunMarkOfAnn() throws IOException {
        try (SingleNodeMail old = new SingleNodeMail(source.folder())) {
            ImportMark mark = ImportMark.of(
                    kept.importTarget(),
                    source.cluster(),
                    old.store.read(reads -> reads.account(ANN)).orElseThrow());
            mark.begin();
            return mark;
        }
    }

    private DirectoryImport unasked() {
        return new DirectoryImport(kept.importTarget(), Progress.NONE);
    }

    private String run(DirectoryImport work) throws IOException {
        return work.run(source, Optional.empty());
    }

    private Optional<StoredAccount> account(String address) {
        return kept.store.read(reads -> reads.account(address));
    }
}
