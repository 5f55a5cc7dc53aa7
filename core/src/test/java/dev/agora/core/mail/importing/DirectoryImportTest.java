package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.tuple;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.Folders;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.AppPasswords;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.ReplicatedAccounts.Sharing;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.MailboxTree;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.row.UidBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a data directory that no node uses gives to a cluster. */
class DirectoryImportTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final String ANN = "ann@example.org";
    private static final AccountId ACCOUNT = new AccountId(1);
    private static final MailboxId INBOX = new MailboxId(1);
    private static final String LARGE = "x".repeat(100_000);

    private final List<String> leftOut = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home = Path.of("");

    private SingleNodeMail open(String name) {
        return new SingleNodeMail(home.resolve(name));
    }

    private String run(SingleNodeMail kept, Optional<History> own) throws IOException {
        return new DirectoryImport(kept.importTarget(), Progress.NONE)
                .run(new UnusedReplica(home.resolve("old"), CLUSTER, Optional.empty()), own);
    }

    private static void flag(SingleNodeMail node, String flag) {
        node.write(new Command.ChangeMessages(
                ACCOUNT,
                INBOX,
                UidSet.of(1),
                new Command.Change.SetFlags(FlagMode.ADD, List.of(flag), Optional.empty())));
    }

    /** Ann's id, which an import from another cluster gives anew. */
    private static AccountId ann(SingleNodeMail node) {
        return node.store.read(reads -> reads.account(ANN)).orElseThrow().id();
    }

    private static List<StoredEmail> inbox(SingleNodeMail node) {
        AccountId ann = ann(node);
        MailboxId inbox = node.mail.mailbox(ann, "INBOX").orElseThrow().id();
        List<StoredEmail> emails = new ArrayList<>();
        node.store.<Boolean>read(reads -> {
            MessageReads messages = reads.messages(ann);
            messages.emails(inbox, messages.uids(inbox, UidBlock.Bit.PRESENT, 1), (uid, email) -> emails.add(email));
            return true;
        });
        return emails;
    }

    @Test
    void importsAllOfAnotherClusterOnceHoweverOftenItRuns() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "small");
            old.deliver(ANN, LARGE);
            flag(old, "\\Seen");
            old.write(new Command.CreateMailbox(ACCOUNT, "work/now"));
            old.write(new Command.ChangeMessages(
                    ACCOUNT, INBOX, UidSet.of(1), new Command.Change.CopyTo(new MailboxId(8))));
        }
        try (SingleNodeMail kept = open("kept")) {
            String first = run(kept, Optional.empty());
            String again = run(kept, Optional.empty());

            assertThat(first).startsWith("1 accounts made, 2 messages stored, 0 were there");
            assertThat(again).startsWith("0 accounts made, 0 messages stored, 2 were there");
            assertThat(inbox(kept)).hasSize(2).first().satisfies(email -> {
                assertThat(email.keywords()).containsExactly("\\Seen");
                assertThat(email.mailboxes()).hasSize(2);
                assertThat(new String(email.content().header(), StandardCharsets.UTF_8))
                        .contains("bob@example.net", ANN);
            });
            assertThat(inbox(kept).getLast().content().octets()).isGreaterThan(LARGE.length());
            assertThat(kept.mail.mailbox(ann(kept), "work/now").orElseThrow().messages())
                    .isOne();
        }
    }

    @Test
    void aWholeClusterComesBackWithSettingsAndSharesHoweverOftenItRuns() throws IOException {
        String bob = "bob@example.org";
        byte[] identity = {1, 2};
        try (SingleNodeMail old = open("old")) {
            List.of("gone@example.org", bob, ANN).forEach(name -> old.write(new Command.CreateAccount(name, "hash")));
            old.write(new Command.DeleteAccount("gone@example.org"));
            AccountId ann = ann(old);
            for (long id : new long[] {ObjectChange.ONLY, 0}) {
                byte[] value = id == 0 ? identity : new byte[] {3};
                old.write(new Command.SetObjects(
                        ann, ObjectKind.IDENTITY, List.of(new ObjectChange(id, Optional.of(value)))));
            }
            old.write(new Command.SetMetadata(
                    ann,
                    Optional.of(INBOX),
                    List.of(new Command.SetMetadata.Entry("/private/comment", Optional.of(identity)))));
            assertThat(old.accounts.share(bob, ANN, Sharing.READ).toString()).startsWith("Done");
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);
            restore(kept);

            AccountId ann = ann(kept);
            List<StoredObject> identities = kept.store.read(reads -> reads.objects(ann, ObjectKind.IDENTITY));
            assertThat(identities).extracting(StoredObject::value).containsExactly(new byte[] {3}, identity);
            int annotations = kept.store.read(reads -> reads.metadata(ann).size());
            assertThat(annotations).isOne();
            assertThat(kept.objects.accounts(ann))
                    .extracting(AccountAccess::name, AccountAccess::isReadOnly)
                    .containsExactly(tuple(ANN, false), tuple(bob, true));
        }
    }

    @Test
    void restoresMailboxesAsTheirUserHadArrangedThem() throws IOException {
        List<String> arranged;
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.write(new Command.RenameMailbox(ACCOUNT, "Sent", "Post/Gesendet"));
            old.write(new Command.DeleteMailbox(ACCOUNT, "Archive"));
            change(old, "Trash", "", 3);
            change(old, "Junk", "trash", 1);
            old.deliver(ANN, "mail");
            arranged = mailboxes(old);
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);
            restore(kept);

            assertThat(mailboxes(kept)).isEqualTo(arranged);
            assertThat(leftOut).isEmpty();
        }
    }

    @Test
    void restoresEachCopyOfADeliveredMessage() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "twice");
            old.write(new Command.ChangeMessages(ACCOUNT, INBOX, UidSet.of(1), new Command.Change.CopyTo(INBOX)));
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);
            restore(kept);
            kept.deliver(ANN, "twice"); // The MTA's retry is still known.

            assertThat(inbox(kept)).hasSize(2);
        }
    }

    @Test
    void restoresABackupThatWasMadeWhileAMailboxWasDeleted() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "stays in the inbox");
            MailboxId junk = old.mail.mailbox(ACCOUNT, "Junk").orElseThrow().id();
            old.write(new Command.ChangeMessages(ACCOUNT, INBOX, UidSet.of(1), new Command.Change.CopyTo(junk)));
            old.write(new Command.DeleteMailbox(ACCOUNT, "Junk"));
            old.log.hasMajority = false; // Its job gets no further.
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);

            assertThat(inbox(kept)).hasSize(1);
            assertThat(kept.mail.mailbox(ann(kept), "Junk")).isEmpty();
        }
    }

    @Test
    void disablesAnAccountThatAnInterruptedRestoreHasOnlyMade() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.write(new Command.SetEnabled(ANN, false));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.write(new Command.CreateAccount(ANN, "hash"));

            restore(kept);

            assertThat(isDisabled(kept, ANN)).isTrue();
        }
    }

    @Test
    void namesEachIdentityThatIsBeyondTheBound() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            ObjectChange identity = new ObjectChange(0, Optional.of(new byte[64 * 1024]));
            old.write(new Command.SetObjects(ACCOUNT, ObjectKind.IDENTITY, Collections.nCopies(9, identity)));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.useLatestFormat();

            restore(kept);

            AccountId ann = ann(kept);
            List<StoredObject> identities = kept.store.read(reads -> reads.objects(ann, ObjectKind.IDENTITY));
            assertThat(identities).hasSize(8);
            assertThat(leftOut).singleElement().asString().contains("identity", ANN, "at most 524288 octets");
        }
    }

    @Test
    void namesAnAliasThatAnotherAccountHasHere() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.write(new Command.SetAlias(ANN, "info@example.org", true));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.write(new Command.CreateAccount("info@example.org", "hash"));

            restore(kept);

            assertThat(leftOut).singleElement().asString().startsWith("alias info@example.org of " + ANN);
        }
    }

    @Test
    void movesAMailboxWithTooLongANameToTheTop() throws IOException {
        try (SingleNodeMail old = open("old")) {
            deliverBelowTooLongAName(old);
            old.write(new Command.CreateMailbox(ACCOUNT, "b (8)"));
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);
            restore(kept);

            assertThat(kept.mail.mailbox(ann(kept), "b (9)/c").map(MailboxInfo::messages))
                    .hasValueSatisfying(messages -> assertThat(messages).isOne());
            assertThat(leftOut).hasSize(2).allMatch(line -> line.contains(ANN) && line.contains("'b (9)'"));
        }
    }

    @Test
    void keepsTooLongANameThatTheClusterHasToo() throws IOException {
        try (SingleNodeMail old = open("old");
                SingleNodeMail kept = open("kept")) {
            deliverBelowTooLongAName(old);
            deliverBelowTooLongAName(kept);
        }
        try (SingleNodeMail kept = open("kept")) {
            List<String> before = mailboxes(kept);

            restore(kept);

            assertThat(mailboxes(kept)).isEqualTo(before);
            assertThat(leftOut).isEmpty();
        }
    }

    /** Before log format 10, a rename did not check the names below. Mailbox 8 is the first one with too long a name. */
    private static void deliverBelowTooLongAName(SingleNodeMail node) {
        node.write(new Command.CreateAccount(ANN, "hash"));
        node.write(new Command.CreateMailbox(ACCOUNT, "a/b/c"));
        node.deliver(ANN, "deep");
        node.write(
                new Command.ChangeMessages(ACCOUNT, INBOX, UidSet.of(1), new Command.Change.MoveTo(new MailboxId(9))));
        node.write(new Command.RenameMailbox(ACCOUNT, "a", "a".repeat(1024)));
    }

    @Test
    void restoresTheAdministrators() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.accounts.edit(ANN).setRole(AdminRole.ADMIN);
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);

            assertThat(kept.accounts.role(ann(kept))).isEqualTo(AdminRole.ADMIN);
        }
    }

    @Test
    void subscribesAFolderThatFilesBring() throws IOException {
        try (SingleNodeMail kept = open("kept")) {
            kept.write(new Command.CreateAccount(ANN, "hash"));
            try (MessageImport files = new MessageImport(kept.importTarget(), ACCOUNT, Progress.NONE)) {
                files.mailbox("work/now");
                files.mailbox("work");
            }

            assertThat(kept.mail.subscriptions(ACCOUNT, _ -> {})).contains("work", "work/now");
        }
    }

    private void restore(SingleNodeMail into) throws IOException {
        Progress progress = new Progress() {
            @Override
            public void done(int stored, int present) {}

            @Override
            public void leftOut(String source, String reason) {
                leftOut.add(source + ": " + reason);
            }
        };
        new DirectoryImport(into.importTarget(), progress)
                .whole()
                .run(new UnusedReplica(home.resolve("old"), CLUSTER, Optional.empty()), Optional.empty());
    }

    private static void change(SingleNodeMail node, String name, String role, int sortOrder) {
        MailboxFields fields = new MailboxFields(
                Optional.empty(), Optional.empty(), Optional.of(role), Optional.of(sortOrder), Optional.of(false));
        node.write(new Command.ChangeMailbox(
                ACCOUNT, node.mail.mailbox(ACCOUNT, name).map(MailboxInfo::id), fields));
    }

    /** All that a user sees of each mailbox. */
    private static List<String> mailboxes(SingleNodeMail node) {
        AccountId ann = ann(node);
        List<StoredMailbox> all = node.store.read(reads -> reads.mailboxes(ann));
        MailboxTree tree = new MailboxTree(all);
        return all.stream()
                .map(box -> List.of(tree.nameOf(box), box.role(), box.sortOrder(), box.isSubscribed(), box.totals())
                        .toString())
                .sorted()
                .toList();
    }

    @Test
    void bringsBackAppPasswordsOnce() throws IOException {
        WriteResult<String> made;
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            made = new AppPasswords(old.store, old.writer, Sources.system()).add(ANN, "phone");
        }
        try (SingleNodeMail kept = open("kept")) {
            restore(kept);
            restore(kept);

            AccountId ann = ann(kept);
            List<StoredObject> stored = kept.store.read(reads -> reads.objects(ann, ObjectKind.APP_PASSWORD));
            assertThat(stored).hasSize(1);
            assertThat(kept.logins.verify(ANN, ((WriteResult.Done<String>) made).value()))
                    .isInstanceOf(LoginOutcome.Accepted.class);
        }
    }

    @Test
    void takesOfItsOwnClusterOnlyWhatCameAfterTheHistoriesParted() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "deleted later in the kept cluster");
        }
        Folders.copy(home.resolve("old"), home.resolve("kept"));
        try (SingleNodeMail old = open("old")) {
            old.deliver(ANN, "only here");
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            flag(kept, "\\Deleted");
            kept.write(new Command.ChangeMessages(ACCOUNT, INBOX, UidSet.of(1), new Command.Change.Expunge()));

            String summary = run(kept, Optional.of(kept.store.history()));

            assertThat(summary).startsWith("0 accounts made, 1 messages stored, 0 were there");
            assertThat(inbox(kept)).hasSize(1);
        }
    }

    @Test
    void bringsNoAccountBackThatItsOwnClusterHasDeleted() throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
        }
        Folders.copy(home.resolve("old"), home.resolve("kept"));
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount("new@example.org", "hash"));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.store.beginEpoch(7, Instant.EPOCH);
            kept.write(new Command.DeleteAccount(ANN));

            run(kept, Optional.of(kept.store.history()));

            List<StoredAccount> accounts = kept.store.read(reads -> reads.ofEachAccount(row -> row));
            assertThat(accounts).map(StoredAccount::address).containsExactly("new@example.org");
        }
    }

    @Test
    void leavesPresentAccountsAsTheyAreAndKeepsOthersDisabled() throws IOException {
        String bob = "bob@example.org";
        try (SingleNodeMail old = open("old")) {
            for (String address : List.of(ANN, bob)) {
                old.write(new Command.CreateAccount(address, "hash"));
                old.write(new Command.SetEnabled(address, false));
            }
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.write(new Command.CreateAccount(ANN, "hash"));

            run(kept, Optional.empty());

            assertThat(isDisabled(kept, ANN)).isFalse();
            assertThat(isDisabled(kept, bob)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void copiesTheDetailsOnceWhereverAMergeWasInterrupted(int writes) throws IOException {
        try (SingleNodeMail old = open("old")) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.write(new Command.SetEnabled(ANN, false));
            old.write(new Command.SetAlias(ANN, "info@example.org", true));
            old.write(new Command.SetQuota(ANN, 4711));
        }
        try (SingleNodeMail kept = open("kept")) {
            kept.log.mostEntries = writes;
            assertThatIOException().isThrownBy(() -> run(kept, Optional.empty()));
            kept.log.mostEntries = Integer.MAX_VALUE;

            run(kept, Optional.empty());

            StoredAccount ann = kept.store.read(reads -> reads.account(ANN)).orElseThrow();
            assertThat(ann.isDisabled()).isTrue();
            assertThat(ann.aliases()).containsExactly("info@example.org");
            assertThat(ann.storage().quota()).isEqualTo(4711);

            kept.write(new Command.SetEnabled(ANN, true));
            run(kept, Optional.empty());
            assertThat(isDisabled(kept, ANN)).isFalse();
        }
    }

    private static boolean isDisabled(SingleNodeMail node, String address) {
        StoredAccount account = node.store.read(reads -> reads.account(address)).orElseThrow();
        return account.isDisabled();
    }
}
