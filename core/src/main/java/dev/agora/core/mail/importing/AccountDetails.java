package dev.agora.core.mail.importing;

import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.store.Command;
import dev.agora.core.store.MailboxTree;
import dev.agora.core.store.OperationWriter;
import dev.agora.core.store.Store;
import dev.agora.core.store.StoredAccount;
import dev.agora.core.store.StoredMailbox;
import dev.agora.core.store.StoredMetadata;
import dev.agora.core.store.StoredObject;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Brings back what an account has besides mail: aliases, quota, mailboxes with their special use and metadata, subscriptions, identities, the answer while away,
 * app passwords, and whose accounts the user may use. Blocks.
 */
final class AccountDetails {
    /** Kinds that mean the same in another cluster. */
    private static final List<ObjectKind> KEPT = List.of(
            ObjectKind.IDENTITY, ObjectKind.VACATION_RESPONSE, ObjectKind.VACATION_ANSWERED, ObjectKind.APP_PASSWORD);

    private final Store target;
    private final OperationWriter writer;
    private final MailboxMaker mailboxes;

    AccountDetails(Store target, OperationWriter writer) {
        this.target = target;
        this.writer = writer;
        this.mailboxes = new MailboxMaker(target, writer);
    }

    /** Gives {@code account} all that {@code source}, read from {@code from}, has; what it has already stays. */
    void copy(Store from, StoredAccount source, AccountId account) throws IOException {
        for (String alias : source.aliases()) {
            write(new Command.SetAlias(source.address(), alias, true));
        }
        if (source.storage().quota() > 0) {
            write(new Command.SetQuota(source.address(), source.storage().quota()));
        }
        List<StoredMailbox> all = from.read(reads -> reads.mailboxes(source.id()));
        MailboxTree tree = new MailboxTree(all);
        Set<String> names = all.stream().map(tree::nameOf).collect(Collectors.toSet());
        for (StoredMailbox mailbox : all) {
            String name = tree.nameOf(mailbox);
            var _ = mailboxes.mailbox(account, name, mailbox.role());
            write(new Command.Subscribe(account, name, mailbox.isSubscribed()));
        }
        Set<String> others = new HashSet<>(from.read(reads -> reads.danglingSubscriptions(source.id())));
        others.removeAll(names);
        for (String name : others) {
            write(new Command.Subscribe(account, name, true));
        }
        for (StoredMetadata entry : from.read(reads -> reads.metadata(source.id()))) {
            Optional<MailboxId> mailbox = Optional.empty();
            if (entry.mailbox().isPresent()) {
                mailbox = Optional.of(
                        mailboxes.mailbox(account, tree.nameOf(entry.mailbox().get()), ""));
            }
            annotate(account, mailbox, entry);
        }
        for (ObjectKind kind : KEPT) {
            for (StoredObject object : from.read(reads -> reads.objects(source.id(), kind))) {
                put(account, kind, object.id() == ObjectChange.ONLY ? ObjectChange.ONLY : 0, object.value());
            }
        }
    }

    private void annotate(AccountId account, Optional<MailboxId> mailbox, StoredMetadata entry) throws IOException {
        boolean isPresent = target.read(reads -> reads.metadata(account)).stream()
                .anyMatch(present -> present.mailbox().equals(mailbox)
                        && present.name().equals(entry.name())
                        && present.value().isPresent());
        if (entry.value().isPresent() && !isPresent) {
            write(new Command.SetMetadata(
                    account, mailbox, List.of(new Command.SetMetadata.Entry(entry.name(), entry.value()))));
        }
    }

    /** Sets an object unless there is one like it, or another one in its place. */
    private void put(AccountId account, ObjectKind kind, long id, byte[] value) throws IOException {
        boolean isPresent = target.read(reads -> reads.objects(account, kind)).stream()
                .anyMatch(present -> present.id() == id || Arrays.equals(present.value(), value));
        if (!isPresent) {
            write(new Command.SetObjects(account, kind, List.of(new ObjectChange(id, Optional.of(value)))));
        }
    }

    /** Lets the user of {@code source} use the accounts that are shared there, once all accounts are here. */
    void share(Store from, StoredAccount source) throws IOException {
        for (StoredObject object : from.read(reads -> reads.objects(source.id(), ObjectKind.SHARED_ACCOUNT))) {
            SharedAccount shared = SharedAccount.decode(object.value());
            Optional<AccountId> owner = from.read(reads -> reads.account(shared.owner()))
                    .flatMap(account -> target.read(reads -> reads.account(account.address())))
                    .map(StoredAccount::id);
            Optional<AccountId> user =
                    target.read(reads -> reads.account(source.address())).map(StoredAccount::id);
            if (owner.isPresent() && user.isPresent()) {
                byte[] value = new SharedAccount(owner.get(), shared.isReadOnly()).encode();
                put(user.get(), ObjectKind.SHARED_ACCOUNT, 0, value);
            }
        }
    }

    private void write(Command command) throws IOException {
        var _ = Appends.require(writer.write(command));
    }
}
