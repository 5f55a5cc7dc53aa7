package dev.agora.core.store.apply;

import dev.agora.core.model.EmailChange;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.ObjectOutcome;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.StoredMailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Changes messages by their ids. A refusal leaves its message as it is, so all is checked before the first write. Confined to the applying thread. */
final class EmailChanges {
    private EmailChanges() {}

    static OperationResult apply(AccountEdit edit, Command.ChangeEmails command) {
        if (command.changes().size() > Command.ChangeEmails.MOST_CHANGES) {
            throw new Refusal(
                    Reason.TOO_LARGE, "at most " + Command.ChangeEmails.MOST_CHANGES + " messages change at once");
        }
        List<ObjectOutcome> outcomes = new ArrayList<>();
        for (EmailChange change : command.changes()) {
            if (edit.isFull()) {
                break;
            }
            Optional<OperationResult.Refused> refusal = Optional.empty();
            try {
                change(edit, change);
            } catch (Refusal refused) {
                refusal = Optional.of(refused.result());
            }
            outcomes.add(new ObjectOutcome(change.email().value(), refusal));
        }

        return new OperationResult.ObjectsChanged(outcomes);
    }

    private static void change(AccountEdit edit, EmailChange change) {
        StoredEmail email = edit.messages()
                .email(change.email())
                .filter(StoredEmail::isVisible)
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no such message any more"));
        edit.load().add(email.keywords().size() + email.mailboxes().size());
        StoredEmail after = switch (change) {
            case EmailChange.Destroy _ -> in(email, new TreeMap<>());
            case EmailChange.Update update
            when !edit.hasFormat(LogFormats.CLEAN_REFUSALS) ->
                in(email, places(edit, email, email.keywords(), update)).withKeywords(keywords(edit, email, update));
            // The keywords may be refused, so they come before the places take UIDs.
            case EmailChange.Update update -> {
                SortedSet<String> keywords = keywords(edit, email, update);
                yield in(email.withKeywords(keywords), places(edit, email, keywords, update));
            }
        };
        if (!after.equals(email)) {
            edit.emails().replace(email, after);
        }
    }

    private static StoredEmail in(StoredEmail email, SortedMap<MailboxId, Membership> places) {
        return new StoredEmail(email.id(), email.thread(), email.content(), email.keywords(), email.changes(), places);
    }

    private static SortedSet<String> keywords(AccountEdit edit, StoredEmail email, EmailChange.Update change) {
        SortedSet<String> added = Flags.of(change.keywords().added());
        SortedSet<String> after = change.keywords().replaces()
                ? MessageChanges.combine(email.keywords(), added, FlagMode.REPLACE)
                : MessageChanges.combine(
                        MessageChanges.combine(
                                email.keywords(), Flags.of(change.keywords().removed()), FlagMode.REMOVE),
                        added,
                        FlagMode.ADD);
        Arrivals.requireAllowed(edit, after);
        return Flags.without(after, Flags.DELETED);
    }

    /** Where it is afterwards. A mailbox in which it has {@code \Deleted} does not hold it for this client, and keeps it unless it is put there anew. */
    private static SortedMap<MailboxId, Membership> places(
            AccountEdit edit, StoredEmail email, SortedSet<String> keywords, EmailChange.Update change) {
        SortedMap<MailboxId, Membership> places = new TreeMap<>(email.mailboxes());
        SortedSet<MailboxId> before = email.shownIn();
        Set<MailboxId> after = new TreeSet<>(change.mailboxes().of(before));
        if (edit.hasFormat(LogFormats.OVERTAKEN_JOBS)) {
            // The message leaves a mailbox that is being deleted now, before the job comes to it.
            after.removeIf(mailbox -> before.contains(mailbox) && isDropped(edit, mailbox));
        }
        if (after.isEmpty()) {
            throw new Refusal(Reason.INVALID, "a message is in at least one mailbox");
        }
        int count = after.size() + places.size() - before.size();
        if (count > places.size()) {
            Arrivals.requireFew(edit, count);
        }
        long undeleted = after.stream()
                .filter(mailbox -> places.containsKey(mailbox) && !before.contains(mailbox))
                .count();
        edit.overhead().requireWithin(edit.account().storage().quota(), email, keywords, count - (int) undeleted);
        for (MailboxId mailbox : after) {
            StoredMailbox found = edit.mailboxes()
                    .findNamed(mailbox)
                    .orElseThrow(() -> new Refusal(Reason.INVALID, "there is no mailbox " + mailbox));
            edit.load().add(found); // It stays in memory, also when the change is refused.
        }
        for (MailboxId mailbox : after) {
            Membership place = places.get(mailbox);
            if (place == null) {
                place = new Membership(
                        edit.mailboxes().nextUid(mailbox),
                        false,
                        Position.NONE,
                        edit.place().time());
            }
            places.put(mailbox, place.withDeleted(false));
        }
        before.removeAll(after);
        before.forEach(places::remove);
        return places;
    }

    /** Whether a mailbox is deleted, though its messages may not have left it yet. */
    static boolean isDropped(AccountEdit edit, MailboxId mailbox) {
        Optional<StoredMailbox> found = edit.mailboxes().find(mailbox);
        found.ifPresent(edit.load()::add);
        return found.map(StoredMailbox::isDropped).orElse(true);
    }
}
