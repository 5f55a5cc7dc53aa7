package dev.agora.core.mail.objects;

import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.EarlyRefusal;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.mail.ReadAhead;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.Writes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The mail of all accounts as objects with ids. Reads are answered by this node's replica as it is, so a caller that must not read old mail asks
 * {@link #catchUp} first; writes go to the leader and return when this node has applied them, within a bounded time. Safe for all threads.
 */
public final class MailObjects {
    private final Store store;
    private final OperationWriter writer;
    private final Bodies bodies;
    private final Supplier<Optional<String>> noSpace;

    /** Reads from {@code store}, writes by {@code writer}; {@code noSpace} says why the disks have no room for new mail, if so. */
    public MailObjects(Store store, OperationWriter writer, Bodies bodies, Supplier<Optional<String>> noSpace) {
        this.store = store;
        this.writer = writer;
        this.bodies = bodies;
        this.noSpace = noSpace;
    }

    /** Waits, for {@code most}, until this node shows what the cluster had acknowledged. */
    public Freshness catchUp(Duration most) {
        return writer.freshness(most);
    }

    /** Why this node cannot reach the cluster, if so. */
    public Optional<String> isolation() {
        return writer.isolation();
    }

    /** Reads of one moment; empty when the account is gone. {@code read} must not keep the view, nor block for long. */
    public <T> Optional<T> read(AccountId account, Function<AccountView, T> read) {
        return store.read(reads -> reads.account(account).map(found -> read.apply(new AccountView(reads, found))));
    }

    /** The accounts that a user may use: the user's own first, then those that others share; none when it is gone. */
    public List<AccountAccess> accounts(AccountId user) {
        return store.read(reads -> {
            List<AccountAccess> accounts = new ArrayList<>();
            reads.account(user).ifPresent(own -> accounts.add(new AccountAccess(user, own.address(), true, false)));
            accounts.addAll(sharedWith(reads, user));
            return accounts;
        });
    }

    /** The accounts that others share with a user, each once. Commands at the same time or a restore may have left two rows; the lesser right holds. */
    public static List<AccountAccess> sharedWith(MailReads reads, AccountId user) {
        Map<AccountId, Boolean> isReadOnly = new LinkedHashMap<>();
        reads.objects(user, ObjectKind.SHARED_ACCOUNT).stream()
                .map(stored -> SharedAccount.decode(stored.value()))
                .forEach(shared -> isReadOnly.merge(shared.owner(), shared.isReadOnly(), Boolean::logicalOr));
        return reads.ofAccounts(
                List.copyOf(isReadOnly.keySet()),
                owner -> new AccountAccess(
                        owner.id(), owner.address(), false, isReadOnly.getOrDefault(owner.id(), true)));
    }

    /** A message's bytes; those of a large one are not loaded. Waits a while when they are fetched from another node. */
    public MessageRead bytes(EmailObject email) {
        return bodies.read(email.source());
    }

    /** The same of many messages, for who reads one after another. */
    public ReadAhead<EmailObject, MessageRead> bytes(List<EmailObject> emails) {
        return bodies.readAhead(emails, EmailObject::source, EmailObject::octets);
    }

    /** The bytes of a blob, whoever may read it. */
    public MessageRead bytes(BlobId blob) {
        return bodies.read(new MessageRow.Source(blob, new byte[0]));
    }

    /** An empty spool, to be filled and closed afterwards in any case. */
    public Spool spool() {
        return bodies.spool();
    }

    /** The same for bytes that are to be stored. */
    public Spool spoolToKeep() {
        return bodies.spool().unless(noSpace);
    }

    /** Keeps bytes that a client gave, for an hour unless later uploads need their room, and as long as a message names them. The spool stays the caller's. */
    public WriteResult<BlobId> upload(AccountId account, Spool content) {
        return keep(account, content, kept -> {
            Command upload = new Command.Upload(account, kept.body());
            return Writes.answer(writer.write(upload), _ -> kept.body().blob());
        });
    }

    /** Keeps the bytes if the disks and the quota have room for them, and then writes what names them. */
    private <T> WriteResult<T> keep(AccountId account, Spool content, Function<Bodies.Kept.As, WriteResult<T>> write) {
        return noSpace.get()
                .<WriteResult<T>>map(reason -> new WriteResult.Refused<>(Reason.NO_SPACE, reason))
                .or(() -> new EarlyRefusal(store, writer).of(account, content.octets()))
                .orElseGet(() -> switch (bodies.keep(account, content)) {
                    case Bodies.Kept.Failed(String text) -> new WriteResult.Unavailable<>(text);
                    case Bodies.Kept.As kept -> write.apply(kept);
                });
    }

    /** Stores a new message. The spool stays the caller's. */
    public WriteResult<EmailObject> create(AccountId account, Spool message, Placing placing) {
        return keep(account, message, kept -> append(account, kept.message(), placing));
    }

    private WriteResult<EmailObject> append(AccountId account, NewMessage message, Placing placing) {
        Command.Append.Arrival arrival =
                new Command.Append.Arrival(message, List.copyOf(placing.flags), placing.received);
        Command append = new Command.Append(account, placing.mailboxes, List.of(arrival));
        WriteResult<Long> stored = Writes.answer(
                writer.write(conditional(account, ChangeType.EMAIL, placing.ifInState, append)),
                done -> ((OperationResult.Appended) done).uids().first());
        return stored.then(
                done -> shown(account, placing.mailboxes.getFirst(), new Uid(done.value()), done.position()));
    }

    private WriteResult<EmailObject> shown(AccountId account, MailboxId mailbox, Uid uid, Position position) {
        Optional<EmailId> id =
                store.read(reads -> reads.messages(account).email(mailbox, uid).map(found -> found.id()));
        return id.flatMap(email -> read(
                                account,
                                view -> view.emails(List.of(email)).stream().findFirst())
                        .flatMap(Function.identity()))
                .<WriteResult<EmailObject>>map(email -> new WriteResult.Done<>(email, position))
                .orElseGet(() -> new WriteResult.Unknown<>(
                        "the message is stored, and this node could not show it in time: fetch the changes"));
    }

    /**
     * The mailboxes, flags and date of a new message.
     *
     * @param mailboxes at least one
     * @param flags system flags as {@code \Seen}, and keywords
     * @param ifInState state of the account's messages without which nothing is done
     */
    public record Placing(
            List<MailboxId> mailboxes, Set<String> flags, Instant received, Optional<Position> ifInState) {
        /** Copies the collections. */
        public Placing {
            mailboxes = List.copyOf(mailboxes);
            // Set.copyOf takes quadratic time for keywords with one hash code (ADR 80).
            flags = Collections.unmodifiableSet(new HashSet<>(flags));
        }
    }

    /** Changes messages, each for itself, in as many operations as that takes. {@code ifInState} holds for the first of them. */
    public WriteResult<List<Outcome>> changeEmails(
            AccountId account, List<EmailChange> changes, Optional<Position> ifInState) {
        List<Outcome> all = new ArrayList<>();
        int count = Command.ChangeEmails.MOST_CHANGES;
        while (true) {
            List<EmailChange> some = changes.subList(all.size(), Math.min(changes.size(), all.size() + count));
            Command next = conditional(
                    account,
                    ChangeType.EMAIL,
                    ifInState.filter(_ -> all.isEmpty()),
                    new Command.ChangeEmails(account, some));
            WriteResult<List<Outcome>> result = outcomes(appliedHere(writer.write(next)));
            if (!(result instanceof WriteResult.Done<List<Outcome>>(List<Outcome> more, Position position))) {
                return all.isEmpty()
                        ? result
                        : new WriteResult.Unknown<>("the first " + all.size()
                                + " messages were changed, and the others may not be: fetch the changes");
            }
            all.addAll(more);
            if (all.size() == changes.size()) {
                return new WriteResult.Done<>(all, position);
            }
            // Twice what this operation managed. The whole rest would go into the log again for each heavy message.
            count = Math.min(2 * more.size(), Command.ChangeEmails.MOST_CHANGES);
        }
    }

    /** Creates a mailbox, or changes one. */
    public WriteResult<MailboxId> changeMailbox(
            AccountId account, Optional<MailboxId> mailbox, MailboxFields fields, Optional<Position> ifInState) {
        MailboxFields normal = new MailboxFields(
                fields.parent(),
                fields.name().map(LinearText::composed),
                fields.role(),
                fields.sortOrder(),
                fields.isSubscribed());
        Command change = new Command.ChangeMailbox(account, mailbox, normal);
        return Writes.answer(
                appliedHere(writer.write(conditional(account, ChangeType.MAILBOX, ifInState, change))),
                MailObjects::changed);
    }

    /** Deletes a mailbox; returns when its messages have left it. */
    public WriteResult<MailboxId> dropMailbox(
            AccountId account, MailboxId mailbox, boolean removesEmails, Optional<Position> ifInState) {
        Command drop = new Command.DropMailbox(account, mailbox, removesEmails);
        return Writes.answer(
                appliedHere(writer.writeToEnd(account, conditional(account, ChangeType.MAILBOX, ifInState, drop))),
                MailObjects::changed);
    }

    private static MailboxId changed(OperationResult result) {
        return ((OperationResult.MailboxChanged) result).mailbox();
    }

    /** Creates, sets and removes small objects, each for itself. */
    public WriteResult<List<Outcome>> setObjects(
            AccountId account, ObjectKind kind, List<ObjectChange> changes, Optional<Position> ifInState) {
        ChangeType type = kind.changeType().orElse(ChangeType.EMAIL);
        return outcomes(
                writer.write(conditional(account, type, ifInState, new Command.SetObjects(account, kind, changes))));
    }

    /** The same under an operation id of the caller's: who comes later with the same one changes nothing and gets the first outcome. */
    public WriteResult<List<Outcome>> setObjectsOnce(
            OperationId once, AccountId account, ObjectKind kind, List<ObjectChange> changes) {
        return outcomes(writer.write(once, new Command.SetObjects(account, kind, changes)));
    }

    /** A request must not go on from rows that lack its own write. */
    private CommitOutcome<Applied> appliedHere(CommitOutcome<Applied> outcome) {
        return outcome instanceof CommitOutcome.Committed<Applied>(Applied applied)
                        && !store.awaitApplied(applied.entryIndex(), Duration.ZERO)
                ? new CommitOutcome.Unknown<>("the cluster has the change, and this node could not show it in time")
                : outcome;
    }

    private static WriteResult<List<Outcome>> outcomes(CommitOutcome<Applied> written) {
        return Writes.answer(
                written,
                done -> ((OperationResult.ObjectsChanged) done)
                        .outcomes().stream()
                                .map(outcome -> new Outcome(
                                        outcome.id(),
                                        outcome.refusal()
                                                .map(refused -> new Outcome.Refusal(refused.reason(), refused.text()))))
                                .toList());
    }

    private static Command conditional(
            AccountId account, ChangeType type, Optional<Position> ifInState, Command command) {
        return ifInState
                .<Command>map(state -> new Command.IfInState(account, type, state, command))
                .orElse(command);
    }
}
