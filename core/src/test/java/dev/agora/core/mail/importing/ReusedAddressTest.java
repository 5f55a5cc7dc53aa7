package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.ClusterId;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.Folders;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The import of a replica that was set aside, when one side has given Ann's address to somebody else since the two parted. */
class ReusedAddressTest {
    private static final String ANN = "ann@example.org";

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void bothHaveAnn() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
        }
        Folders.copy(home.resolve("old"), home.resolve("kept"));
    }

    @Test
    void givesTheNewOwnerNoMailOfTheOldOne() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.deliver(ANN, "for the old owner");
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            addAgain(kept, "another hash");
            assertThat(run(kept)).contains(" 0 messages stored");

            addAgain(kept, "hash"); // As a restore does: this is Ann herself.
            assertThat(run(kept)).contains(" 1 messages stored");
        }
    }

    @Test
    void givesTheOldOwnerNoMailOfTheNewOne() throws IOException {
        try (SingleNodeMail old = open("old")) {
            addAgain(old, "another hash");
            old.deliver(ANN, "for the new owner");
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            assertThat(run(kept)).contains(" 0 messages stored", "1 left out");

            addAgain(kept, "a third hash"); // The operator repeats what was lost.
            assertThat(run(kept)).contains(" 1 messages stored");
        }
    }

    @Test
    void givesTheHolderOfAnAliasNoMailOfANewAccount() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount("eve@example.org", "another hash"));
            old.deliver("eve@example.org", "for Eve");
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            kept.write(new Command.SetAlias(ANN, "eve@example.org", true));

            assertThat(run(kept)).contains(" 0 messages stored", "1 left out");
        }
    }

    @Test
    void keepsTheSameReportForBothHoldersOfAnAlias() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount("eve@example.org", "another hash"));
            for (String holder : List.of(ANN, "eve@example.org")) {
                old.write(new Command.SetAlias(holder, "ops@example.org", true));
                old.deliverWhole("ops@example.org", "Subject: all is well\r\n\r\n");
                old.write(new Command.SetAlias(holder, "ops@example.org", false));
            }
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);

            assertThat(run(kept)).contains(" 2 messages stored");
            assertThat(run(kept)).contains(" 0 messages stored");
        }
    }

    @Test
    void divertsNoMailByTheOtherSpellingOfADomain() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount("eve@xn--bcher-kva.example", "another hash"));
            old.deliver("eve@xn--bcher-kva.example", "for Eve");
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            kept.write(new Command.CreateAccount("eve@bücher.example", "hash"));

            assertThat(run(kept)).contains(" 0 messages stored", "1 left out");
            kept.write(new Command.SetAlias("eve@bücher.example", "eve@xn--bcher-kva.example", true));
            assertThat(run(kept)).contains(" 1 messages stored");
        }
    }

    @Test
    void divertsNoMailByAnAliasThatTheOtherSideHasInBothSpellings() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount("eve@example.org", "another hash"));
            old.write(new Command.SetAlias("eve@example.org", "info@bücher.example", true));
            old.write(new Command.SetAlias("eve@example.org", "info@xn--bcher-kva.example", true));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            kept.write(new Command.SetAlias(ANN, "info@bücher.example", true));

            assertThat(run(kept)).contains("2 left out");
            Optional<StoredAccount> recipient = kept.store.read(reads -> reads.recipient("info@xn--bcher-kva.example"));
            assertThat(recipient).map(StoredAccount::address).contains(ANN);
        }
    }

    @Test
    void givesTheNewOwnerNoMailFromAnOlderDirectoryOfAnotherCluster() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.deliver(ANN, "for the old owner");
        }
        try (SingleNodeMail newer = open("kept")) {
            addAgain(newer, "another hash");
        }
        try (SingleNodeMail fresh = open("fresh")) {
            assertThat(run(fresh, "kept", Optional.empty())).contains("1 accounts made");

            assertThat(run(fresh, "old", Optional.empty())).contains(" 0 messages stored", "1 left out");
        }
    }

    @Test
    void knowsAnAccountThatAnEarlierImportOfItsOwnDataMade() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount("eve@example.org", "another hash"));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            assertThat(run(kept)).contains("1 accounts made");
        }
        Folders.copy(home.resolve("kept"), home.resolve("second"));
        try (SingleNodeMail second = open("second")) {
            second.deliver("eve@example.org", "for Eve");
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(14, Instant.EPOCH);
            kept.write(new Command.SetPassword("eve@example.org", "a third hash"));

            assertThat(run(kept, "second", Optional.of(kept.store.history()))).contains(" 1 messages stored");
        }
    }

    @Test
    void namesWhatAnotherSiteHasChangedSinceTheFirstMerge() throws Exception {
        UnusedReplica site = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
        try (SingleNodeMail fresh = open("fresh")) {
            Callable<String> merge = () -> new DirectoryImport(fresh.importTarget(), Progress.NONE)
                    .ofBackup()
                    .run(site, Optional.empty());
            merge.call();
            assertThat(merge.call()).doesNotContain("left out");
            try (SingleNodeMail old = open("old")) {
                old.write(new Command.SetEnabled(ANN, false));
                old.write(new Command.SetAlias(ANN, "ops@example.org", true));
            }

            assertThat(merge.call()).contains("2 left out");
        }
    }

    private SingleNodeMail open(String name) {
        return new SingleNodeMail(home.resolve(name));
    }

    private static void addAgain(SingleNodeMail node, String hash) {
        node.write(new Command.DeleteAccount(ANN));
        node.write(new Command.CreateAccount(ANN, hash));
    }

    private String run(SingleNodeMail kept) throws IOException {
        return run(kept, "old", Optional.of(kept.store.history()));
    }

    private String run(SingleNodeMail into, String from, Optional<History> own) throws IOException {
        return new DirectoryImport(into.importTarget(), Progress.NONE)
                .run(new UnusedReplica(home.resolve(from), new ClusterId(1, 2), Optional.empty()), own);
    }
}
