package dev.agora.core.mail;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Reason;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.write.OperationWriter;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Refuses large content for a full account before it is copied. The log would refuse it too, but it would then lie on each voter's disk until it is swept.
 * Called on a client's thread; may block.
 */
public record EarlyRefusal(Store store, OperationWriter writer) {
    /** The refusal of so many octets more for an account; empty when the log is to decide. */
    public <T> Optional<WriteResult<T>> of(AccountId account, long octets) {
        return holds(octets, reads -> isOverQuota(reads, account, octets))
                ? Optional.of(new WriteResult.Refused<>(
                        Reason.OVER_QUOTA, octets + " octets more would exceed the account's quota"))
                : Optional.empty();
    }

    /** The same for content that takes the place of a message. */
    <T> Optional<WriteResult<T>> of(AccountId account, long octets, Command.Append.Replaced replaced) {
        return store.read(reads -> reads.messages(account).email(replaced.mailbox(), replaced.uid()))
                .flatMap(old -> of(account, octets - old.content().octets()));
    }

    static boolean isOverQuota(MailReads reads, AccountId account, long octets) {
        return reads.account(account)
                .filter(found -> found.storage().refuses(octets))
                .isPresent();
    }

    boolean holds(long octets, Predicate<MailReads> reason) {
        return octets > Body.MOST_INLINE_BYTES && isConfirmed(reason);
    }

    /** Only a replica that is up to date may refuse. The first look spares most mail the wait for that. */
    boolean isConfirmed(Predicate<MailReads> reason) {
        return store.read(reason::test) && writer.catchUp() && store.read(reason::test);
    }
}
