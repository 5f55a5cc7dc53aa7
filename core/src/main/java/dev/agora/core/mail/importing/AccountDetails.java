package dev.agora.core.mail.importing;

import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Metadata;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Imports everything of an account except its mail: aliases, quota, mailboxes with special use and metadata,
 * subscriptions, identities, vacation response, app passwords and rights. What the cluster refuses is reported as left out. Blocks.
 */
final class AccountDetails {
    /** Kinds that mean the same in another cluster. */
    private static final List<ObjectKind> KEPT = List.of(
            ObjectKind.IDENTITY, ObjectKind.VACATION_RESPONSE, ObjectKind.VACATION_ANSWERED, ObjectKind.APP_PASSWORD);

    private static final String ROLE = "the role";
    private static final String SHARES = "the shares";

    private final Store target;
    private final OperationWriter writer;
    private final MailboxMaker mailboxes;
    private final Store from;
    private final StoredAccount source;
    private final Progress progress;

    /** The details of {@code source}, which are read from {@code from}. */
    AccountDetails(MessageImport.Target cluster, Store from, StoredAccount source, Progress progress) {
        this.target = cluster.store();
        this.writer = cluster.writer();
        this.mailboxes = new MailboxMaker(target, writer);
        this.from = from;
        this.source = source;
        this.progress = progress;
    }

    /** Copies all but the rights to {@code account}; what it has already stays. Mailboxes get the given {@code names}. */
    void copy(AccountId account, Map<MailboxId, String> names) throws IOException {
        if (source.isDisabled()) {
            write("the ban on logins", new Command.SetEnabled(source.address(), false));
        }
        for (String alias : source.aliases()) {
            if (!new AddressOwners(target, progress).divertsMail(alias, from)) {
                write("alias " + alias, new Command.SetAlias(source.address(), alias, true));
            }
        }
        if (source.storage().quota() > 0) {
            write(
                    "the quota",
                    new Command.SetQuota(source.address(), source.storage().quota()));
        }
        List<StoredMailbox> all = from.read(reads -> reads.mailboxes(source.id()));
        dropDefaults(account, all.stream().collect(Collectors.toMap(box -> names.get(box.id()), StoredMailbox::role)));
        for (StoredMailbox mailbox : all) {
            adjust(account, mailboxes.require(account, Objects.requireNonNull(names.get(mailbox.id()))), mailbox);
        }
        Set<String> others = new HashSet<>(from.read(reads -> reads.danglingSubscriptions(source.id())));
        names.values().forEach(others::remove);
        for (String name : others) {
            write("the subscription to '" + name + "'", new Command.Subscribe(account, name, true));
        }
        for (Metadata entry : from.read(reads -> reads.metadata(source.id()))) {
            Optional<String> name = entry.mailbox().map(names::get);
            if (name.isPresent()) {
                annotate(account, Optional.of(mailboxes.mailbox(account, name.get())), entry);
            } else if (entry.mailbox().isEmpty()) {
                annotate(account, Optional.empty(), entry);
            }
        }
        for (ObjectKind kind : KEPT) {
            put(account, kind, objects(kind));
        }
    }

    /** For an account that stays as it is: mail for such an address bounces, and only the operator knows whether it was removed on purpose. */
    void tellOfLackingAliases() {
        source.aliases().stream()
                .filter(alias -> target.read(reads -> reads.account(alias)).isEmpty())
                .forEach(alias -> progress.leftOut(
                        "alias " + alias + " of " + source.address(),
                        "the account was here already; add it by 'agora account alias' if it is wanted"));
    }

    /** Names the passwords, rights and quota that {@code here} has otherwise; empty when there are none. Nothing tells on which side they were changed last. */
    Optional<String> otherAccess(StoredAccount here, boolean withRights) {
        Map<String, Object> present = access(target, here);
        String others = access(from, source).entrySet().stream()
                .filter(had -> !had.getValue().equals(present.get(had.getKey())))
                .map(Map.Entry::getKey)
                .filter(name -> withRights || !(name.equals(ROLE) || name.equals(SHARES)))
                .collect(Collectors.joining(", "));
        boolean isAlias = !here.address().equals(source.address());
        return others.isEmpty() || isAlias ? Optional.empty() : Optional.of(others + " of " + source.address());
    }

    private static Map<String, Object> access(Store store, StoredAccount account) {
        return store.read(reads -> {
            Map<String, Object> access = new LinkedHashMap<>();
            access.put("the password", account.withEnabled(true).passwordHash());
            access.put("the ban on logins", account.isDisabled());
            access.put("the app passwords", values(reads, account, ObjectKind.APP_PASSWORD));
            access.put(ROLE, values(reads, account, ObjectKind.ADMIN_ROLE));
            access.put(
                    SHARES,
                    MailObjects.sharedWith(reads, account.id()).stream()
                            .map(share -> Map.entry(firstAddress(reads, share.account()), share.isReadOnly()))
                            .collect(Collectors.toSet()));
            access.put("the quota", account.storage().quota());
            return access;
        });
    }

    private static String firstAddress(MailReads reads, AccountId account) {
        return reads.account(account).orElseThrow().addresses().first();
    }

    private static Set<ByteBuffer> values(MailReads reads, StoredAccount account, ObjectKind kind) {
        return reads.objects(account.id(), kind).stream()
                .map(object -> ByteBuffer.wrap(object.value()))
                .collect(Collectors.toSet());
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
                var _ = Appends.write(writer, new Command.DropMailbox(account, present.id(), false));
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
            write(
                    "the settings of mailbox '" + had.name() + "'",
                    new Command.ChangeMailbox(account, Optional.of(present.id()), fields));
        }
    }

    private void annotate(AccountId account, Optional<MailboxId> mailbox, Metadata entry) throws IOException {
        boolean isPresent = target.read(reads -> reads.metadata(account)).stream()
                .anyMatch(present -> present.mailbox().equals(mailbox)
                        && present.name().equals(entry.name())
                        && present.value().isPresent());
        if (entry.value().isPresent() && !isPresent) {
            write(
                    "metadata " + entry.name(),
                    new Command.SetMetadata(
                            account, mailbox, List.of(new Command.SetMetadata.Entry(entry.name(), entry.value()))));
        }
    }

    /** The source's objects as commands would make them: with new ids, except for the one that an account has only once. */
    private List<ObjectChange> objects(ObjectKind kind) {
        return from.read(reads -> reads.objects(source.id(), kind)).stream()
                .map(object -> new ObjectChange(
                        object.id() == ObjectChange.ONLY ? ObjectChange.ONLY : 0, Optional.of(object.value())))
                .toList();
    }

    /** Sets each object unless there is one like it, or another one in its place. One that is there stands for one of the source only. */
    private void put(AccountId account, ObjectKind kind, List<ObjectChange> objects) throws IOException {
        List<StoredObject> present = new ArrayList<>(target.read(reads -> reads.objects(account, kind)));
        for (ObjectChange object : objects) {
            Optional<StoredObject> same = present.stream()
                    .filter(other -> other.id() == object.id()
                            || Arrays.equals(other.value(), object.value().orElseThrow()))
                    .findFirst();
            if (same.isPresent()) {
                present.remove(same.get());
            } else {
                write(
                        "one " + LinearText.lower(kind.name()).replace('_', ' '),
                        new Command.SetObjects(account, kind, List.of(object)));
            }
        }
    }

    /** Gives the user the rights that it had, once: its role in the administration, and the accounts that were shared. {@code restored} gives the id that an account has here. */
    void grant(ImportMark mark, Function<StoredAccount, Optional<AccountId>> restored) throws IOException {
        Optional<AccountId> user = restored.apply(source);
        if (user.isEmpty() || user.equals(mark.finished())) {
            return;
        }
        List<ObjectChange> role = objects(ObjectKind.ADMIN_ROLE);
        put(user.get(), ObjectKind.ADMIN_ROLE, role);
        List<ObjectChange> shares = new ArrayList<>();
        for (StoredObject object : from.read(reads -> reads.objects(source.id(), ObjectKind.SHARED_ACCOUNT))) {
            SharedAccount shared = SharedAccount.decode(object.value());
            from.read(reads -> reads.account(shared.owner()))
                    .flatMap(restored)
                    .map(owner -> new SharedAccount(owner, shared.isReadOnly()).encode())
                    .ifPresent(value -> shares.add(new ObjectChange(0, Optional.of(value))));
        }
        put(user.get(), ObjectKind.SHARED_ACCOUNT, shares);
        if (!role.isEmpty() || !shares.isEmpty()) {
            mark.finish(user.get());
        }
    }

    private void write(String what, Command command) throws IOException {
        Optional<OperationResult.Refused> refusal = switch (Appends.write(writer, command)) {
            case OperationResult.Refused refused -> Optional.of(refused);
            case OperationResult.ObjectsChanged changed ->
                changed.outcomes().getFirst().refusal();
            case OperationResult _ -> Optional.empty();
        };
        refusal.ifPresent(refused -> progress.leftOut(what + " of " + source.address(), refused.text()));
    }
}
