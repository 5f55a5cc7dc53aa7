package dev.agora.core.mail.importing;

import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.MailboxTree;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.StoredMetadata;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Imports everything of an account except its mail: aliases, quota, mailboxes with special use and metadata,
 * subscriptions, identities, vacation response, app passwords and rights. Blocks.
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
        dropDefaults(account, all.stream().collect(Collectors.toMap(tree::nameOf, StoredMailbox::role)));
        for (StoredMailbox mailbox : all) {
            adjust(account, mailboxes.require(account, tree.nameOf(mailbox)), mailbox);
        }
        Set<String> others = new HashSet<>(from.read(reads -> reads.danglingSubscriptions(source.id())));
        others.removeAll(names);
        for (String name : others) {
            write(new Command.Subscribe(account, name, true));
        }
        for (StoredMetadata entry : from.read(reads -> reads.metadata(source.id()))) {
            if (entry.mailbox().filter(id -> tree.find(id).isEmpty()).isPresent()) {
                continue;
            }
            Optional<MailboxId> mailbox = Optional.empty();
            if (entry.mailbox().isPresent()) {
                mailbox = Optional.of(
                        mailboxes.mailbox(account, tree.nameOf(entry.mailbox().get())));
            }
            annotate(account, mailbox, entry);
        }
        for (ObjectKind kind : KEPT) {
            for (StoredObject object : from.read(reads -> reads.objects(source.id(), kind))) {
                put(account, kind, object.id() == ObjectChange.ONLY ? ObjectChange.ONLY : 0, object.value());
            }
        }
    }

    /**
     * A new account has mailboxes of special use that its user may have renamed or deleted. They go unless they hold something.
     *
     * @param roles of the mailboxes that the user had, by their names
     */
    private void dropDefaults(AccountId account, Map<String, String> roles) throws IOException {
        for (StoredMailbox present : target.read(reads -> reads.mailboxes(account))) {
            if (present.parent().isEmpty()
                    && !present.role().isEmpty()
                    && !present.role().equals(roles.get(present.name()))) {
                write(new Command.DropMailbox(account, present.id(), false));
            }
        }
    }

    /** Gives a mailbox the special use, place and subscription that it had. A use that another mailbox has here stays there. */
    private void adjust(AccountId account, StoredMailbox present, StoredMailbox had) throws IOException {
        boolean isFree = target.read(reads -> had.role().isEmpty()
                || reads.mailboxes(account).stream()
                        .noneMatch(other -> other.role().equals(had.role())));
        Optional<String> role = Optional.of(had.role()).filter(use -> isFree && !use.equals(present.role()));
        if (role.isPresent()
                || present.sortOrder() != had.sortOrder()
                || present.isSubscribed() != had.isSubscribed()) {
            MailboxFields fields = new MailboxFields(
                    Optional.empty(),
                    Optional.empty(),
                    role,
                    Optional.of(had.sortOrder()),
                    Optional.of(had.isSubscribed()));
            write(new Command.ChangeMailbox(account, Optional.of(present.id()), fields));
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

    /** Gives the user of {@code source} the rights that it had: its role in the administration, and the accounts that were shared. All accounts must be here. */
    void grant(Store from, StoredAccount source) throws IOException {
        Optional<AccountId> user =
                target.read(reads -> reads.account(source.address())).map(StoredAccount::id);
        if (user.isEmpty()) {
            return;
        }
        for (StoredObject role : from.read(reads -> reads.objects(source.id(), ObjectKind.ADMIN_ROLE))) {
            put(user.get(), ObjectKind.ADMIN_ROLE, ObjectChange.ONLY, role.value());
        }
        for (StoredObject object : from.read(reads -> reads.objects(source.id(), ObjectKind.SHARED_ACCOUNT))) {
            SharedAccount shared = SharedAccount.decode(object.value());
            Optional<AccountId> owner = from.read(reads -> reads.account(shared.owner()))
                    .flatMap(account -> target.read(reads -> reads.account(account.address())))
                    .map(StoredAccount::id);
            if (owner.isPresent()) {
                byte[] value = new SharedAccount(owner.get(), shared.isReadOnly()).encode();
                put(user.get(), ObjectKind.SHARED_ACCOUNT, 0, value);
            }
        }
    }

    private void write(Command command) throws IOException {
        var _ = Appends.require(writer.write(command));
    }
}
