package dev.agora.core.mail.importing;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the mailboxes in which a directory of this cluster has given out UIDs that name other mail here, or will. A client that knows such a UID would show and delete the wrong
 * message (ADR 101). Blocks.
 *
 * @param since the first position that the directory has given after the two histories parted
 */
record UidClashes(Store cluster, Store directory, Position since) {
    /** The commands that make clients forget those UIDs. */
    List<Command.RaiseUidValidity> remedies() {
        List<Command.RaiseUidValidity> remedies = new ArrayList<>();
        for (StoredAccount account : new SourceAccounts(directory)) {
            if (!since.isAfter(account.position())) {
                remedies.addAll(directory.read(there -> cluster.read(here -> remedies(account, there, here))));
            }
        }
        return remedies;
    }

    private List<Command.RaiseUidValidity> remedies(StoredAccount account, MailReads there, MailReads here) {
        Optional<AccountId> owner = here.account(account.id())
                .filter(same ->
                        same.addresses().first().equals(account.addresses().first()))
                .or(() -> here.account(account.address()))
                .map(StoredAccount::id);
        if (owner.isEmpty()) {
            return List.of();
        }
        // No two mailboxes of an account have the same UIDVALIDITY.
        Map<Long, StoredMailbox> byValidity = here.mailboxes(owner.get()).stream()
                .collect(Collectors.toMap(mailbox -> mailbox.uids().validity(), mailbox -> mailbox));
        Map<MailboxId, Long> validities = there.mailboxes(account.id()).stream()
                .collect(Collectors.toMap(
                        StoredMailbox::id, mailbox -> mailbox.uids().validity()));
        List<Command.RaiseUidValidity> remedies = new ArrayList<>();
        there.messages(account.id()).changedSince(new Position(Math.max(0, since.value() - 1)), List.of(), email -> {
            email.mailboxes().forEach((mailbox, place) -> {
                StoredMailbox twin = byValidity.get(validities.getOrDefault(mailbox, 0L));
                if (twin != null && clashes(email, place.uid(), twin, here.messages(owner.get()))) {
                    byValidity.remove(twin.uids().validity());
                    remedies.add(new Command.RaiseUidValidity(
                            owner.get(), twin.id(), twin.uids().validity()));
                }
            });
            return true;
        });
        return remedies;
    }

    private static boolean clashes(StoredEmail email, Uid uid, StoredMailbox twin, MessageReads here) {
        return uid.value() >= twin.uids().next()
                || here.email(twin.id(), uid)
                        .filter(other ->
                                !other.content().blob().equals(email.content().blob()))
                        .isPresent();
    }
}
