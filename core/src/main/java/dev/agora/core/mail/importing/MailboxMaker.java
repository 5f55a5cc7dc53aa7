package dev.agora.core.mail.importing;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Reason;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds mailboxes by name and makes those that are absent. Blocks. */
final class MailboxMaker {
    private final Store store;
    private final OperationWriter writer;

    MailboxMaker(Store store, OperationWriter writer) {
        this.store = store;
        this.writer = writer;
    }

    /** A name that is allowed, or almost: what it must not have becomes {@code _}. Accents are composed, as in every name that a client asks for. */
    static String allowed(String name) {
        return Stream.of(MailboxName.levels(LinearText.composed(name)))
                .filter(level -> !level.isEmpty())
                .map(level -> level.replaceAll("[\\x00-\\x1F*%\\x7F-\\x9F\\uFFFD\\u2028\\u2029]", "_"))
                .collect(Collectors.joining(String.valueOf(MailboxName.SEPARATOR)));
    }

    /** The mailbox, made without a special use when it is absent. @throws IOException when it cannot be made */
    MailboxId mailbox(AccountId account, String name) throws IOException {
        return require(account, name).id();
    }

    /** The same, and subscribed unless it has mail already: many mail programs show no other folders. */
    MailboxId shown(AccountId account, String name) throws IOException {
        StoredMailbox mailbox = require(account, name);
        if (!mailbox.isSubscribed() && mailbox.totals().messages() == 0) {
            var _ = Appends.write(writer, new Command.Subscribe(account, MailboxName.canonical(name), true));
        }
        return mailbox.id();
    }

    /** The mailbox as it is here, made when it is absent. */
    StoredMailbox require(AccountId account, String name) throws IOException {
        String canonical = MailboxName.canonical(name);
        Optional<StoredMailbox> present = find(account, canonical);
        if (present.isPresent()) {
            return present.get();
        }
        CommitOutcome<Applied> outcome = writer.write(new Command.CreateMailbox(account, canonical), Appends.TRIES);
        if (outcome instanceof CommitOutcome.Committed<Applied>(Applied applied)
                && applied.result() instanceof OperationResult.Refused(var reason, String text)
                && reason != Reason.EXISTS) {
            String words = "mailbox '" + name + "' cannot be made: " + text;
            throw reason == Reason.OVER_QUOTA ? new TooManyException(words) : new IOException(words);
        }
        return find(account, canonical)
                .orElseThrow(() -> new IOException("mailbox '" + name + "' cannot be made now: try again"));
    }

    private Optional<StoredMailbox> find(AccountId account, String name) {
        return store.read(reads -> reads.mailbox(account, name));
    }

    /** The account has all the mailboxes that it may have. */
    static final class TooManyException extends IOException {
        private static final long serialVersionUID = 1L;

        TooManyException(String message) {
            super(message);
        }
    }
}
