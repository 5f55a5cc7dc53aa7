package dev.agora.core.search;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredEmail;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The next batch of an account's changes to index. {@link MailSearch} reads it on its lane.
 *
 * @param state that of the account's mail when it was read
 * @param upTo position up to which this is all that changed
 * @param isLast whether there is no more
 * @param gone messages that no mailbox holds any more; one with {@code \\Deleted} is in its mailbox, and IMAP finds it
 * @param added messages that the index may lack, in the order of their changes
 */
record Portion(Position state, Position upTo, boolean isLast, Set<EmailId> gone, List<StoredEmail> added) {
    /** Changes that are read at once, which takes some 20 ms. */
    static final int SIZE = 50;

    /** Changes that are looked at for them: most are of flags, which the index does not have. */
    private static final int LOOKED_AT = 1_000;

    static Portion of(MailReads reads, AccountId account, Position from, Predicate<StoredChange> isIn) {
        boolean areFlags =
                reads.changes(account, ChangeType.EMAIL, from, 1).stream().allMatch(isIn);
        int most = areFlags ? LOOKED_AT : SIZE;
        List<StoredChange> changes = reads.changes(account, ChangeType.EMAIL, from, most);
        List<StoredChange> wanted = changes.stream()
                .filter(change -> change.isDestroyed() || !isIn.test(change))
                .limit(SIZE)
                .toList();
        boolean isAll = wanted.size() < SIZE;
        Set<EmailId> gone = wanted.stream()
                .filter(StoredChange::isDestroyed)
                .map(Portion::id)
                .collect(Collectors.toSet());
        List<StoredEmail> held = reads
                .messages(account)
                .emails(wanted.stream().map(Portion::id).toList())
                .stream()
                .filter(email -> !email.mailboxes().isEmpty())
                .toList();
        held.stream().map(StoredEmail::id).forEach(gone::remove);
        List<StoredChange> seen = isAll ? changes : wanted;
        return new Portion(
                state(reads, account),
                seen.isEmpty() ? from : seen.getLast().at(),
                isAll && changes.size() < most,
                gone,
                held);
    }

    /** Nothing was read: the account is still at {@code from}, and has more. */
    static Portion paused(Position from) {
        return new Portion(from, from, false, Set.of(), List.of());
    }

    /** A message as it is now; empty when no mailbox holds it. */
    static Optional<StoredEmail> held(Store store, AccountId account, EmailId id) {
        return store.read(reads -> reads.messages(account).email(id))
                .filter(email -> !email.mailboxes().isEmpty());
    }

    /** The same up to one of the added messages. */
    Portion endingWith(StoredEmail last) {
        return new Portion(state, last.changes().last(), false, gone, added.subList(0, added.indexOf(last) + 1));
    }

    /** The position of the last change of an account's mail. */
    static Position state(MailReads reads, AccountId account) {
        return reads.account(account)
                .map(found -> found.positions().states().getOrDefault(ChangeType.EMAIL, Position.NONE))
                .orElse(Position.NONE);
    }

    static EmailId id(StoredChange change) {
        return new EmailId(change.object());
    }
}
