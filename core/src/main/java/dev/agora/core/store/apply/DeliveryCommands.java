package dev.agora.core.store.apply;

import dev.agora.core.model.ChangeType;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Deliver.Target;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.DeliveryOutcome;
import dev.agora.core.store.command.OperationResult.Recipient;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies deliveries, to each recipient separately. A known fingerprint marks a repeat, which stores nothing. */
record DeliveryCommands(WriteSet writes, Place place, Instant at) {
    OperationResult deliver(Command.Deliver command) {
        List<Recipient> outcomes = new ArrayList<>();
        for (Target target : command.recipients()) {
            outcomes.add(deliver(command.message(), target));
        }
        return new OperationResult.Delivered(outcomes);
    }

    private Recipient deliver(NewMessage message, Target target) {
        Optional<StoredAccount> account = writes.reads()
                .account(target.account())
                .filter(found -> target.ownAddress().isEmpty() || found.hasAddress(target.ownAddress()));
        if (account.isEmpty()) {
            return new Recipient(DeliveryOutcome.NO_ACCOUNT, Position.NONE);
        }
        boolean isFingerprinted = target.fingerprint().length > 0;
        if (isFingerprinted && writes.reads().isRemembered(target.fingerprint())) {
            return new Recipient(DeliveryOutcome.REPEAT, account.get().position());
        }
        long octets = target.header().length + message.body().octets();
        if (account.get().storage().refuses(octets)) {
            return new Recipient(DeliveryOutcome.OVER_QUOTA, account.get().position());
        }
        AccountEdit edit = new AccountEdit(writes, account.get(), place);
        MailboxId mailbox = choose(edit, target.mailbox());
        if (edit.mailboxes().require(mailbox).uids().next() > Uid.MAX && edit.hasFormat(LogFormats.CLEAN_REFUSALS)) {
            return new Recipient(DeliveryOutcome.OVER_QUOTA, account.get().position());
        }
        var content = new StoredEmail.Content(message.body().blob(), target.header(), octets, at);
        StoredEmail email = Arrivals.add(edit, List.of(mailbox), message, content, Flags.of(List.of()));
        edit.log().changed(ChangeType.EMAIL_DELIVERY, email.changes().last());
        Position position = edit.finish();
        if (isFingerprinted) {
            Remembered.DELIVERIES.put(writes, target.fingerprint(), Keys.number(place.now()), place.now());
        }
        return new Recipient(DeliveryOutcome.DELIVERED, position);
    }

    /** The mailbox that was meant while it exists, else the inbox. */
    private static MailboxId choose(AccountEdit edit, Optional<MailboxId> wanted) {
        return wanted.flatMap(edit.mailboxes()::findNamed)
                .map(StoredMailbox::id)
                .or(() -> edit.reads().child(edit.id(), Optional.empty(), MailboxName.INBOX))
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "account " + edit.id() + " has no inbox"));
    }
}
