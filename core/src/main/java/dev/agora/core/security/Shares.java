package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.Writes;
import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Reason;
import dev.agora.core.security.ReplicatedAccounts.Sharing;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.write.OperationWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Grants and withdraws a user's access to another account. May block. Safe for all threads. */
record Shares(Store store, OperationWriter writer) {
    /** Sets what a user may do with an account. The store has caught up. */
    WriteResult<AccountId> set(StoredAccount owner, StoredAccount user, Sharing sharing) {
        String address = owner.address();
        AccountId shared = owner.id();
        String with = user.address();
        if (shared.equals(user.id())) {
            return new WriteResult.Refused<>(Reason.NOT_FOUND, "there are no two accounts " + address + " and " + with);
        }
        List<Long> present = store.read(reads -> reads.objects(user.id(), ObjectKind.SHARED_ACCOUNT)).stream()
                .filter(object -> SharedAccount.decode(object.value()).owner().equals(shared))
                .map(StoredObject::id)
                .toList();
        if (present.isEmpty() && sharing == Sharing.NONE) {
            return new WriteResult.Refused<>(Reason.NOT_FOUND, address + " is not shared with " + with);
        }
        Optional<byte[]> value = sharing == Sharing.NONE
                ? Optional.empty()
                : Optional.of(new SharedAccount(shared, sharing == Sharing.READ).encode());
        List<ObjectChange> changes = new ArrayList<>();
        changes.add(new ObjectChange(present.isEmpty() ? 0 : present.getFirst(), value));
        // Calls that ran at the same time have each stored a share.
        present.stream().skip(1).forEach(id -> changes.add(new ObjectChange(id, Optional.empty())));
        Command change = new Command.SetObjects(user.id(), ObjectKind.SHARED_ACCOUNT, changes);
        return Writes.answer(writer.write(Requester.guard(change)), Shares::firstRefusal)
                .then(done -> done.value()
                        .filter(_ -> value.isPresent()) // A share that another call has just ended is ended.
                        .<WriteResult<AccountId>>map(refused -> new WriteResult.Refused<>(
                                refused.reason(), "the share was not stored for " + with + ": " + refused.text()))
                        .orElseGet(() -> new WriteResult.Done<>(shared, done.position())));
    }

    private static Optional<OperationResult.Refused> firstRefusal(OperationResult result) {
        return ((OperationResult.ObjectsChanged) result).outcomes().getFirst().refusal();
    }
}
