package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.Writes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredAppPassword;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.write.OperationWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Makes, lists and removes app passwords: more passwords of an account, one for each device. {@link PasswordLogins} verifies them. May block. Safe for all
 * threads.
 */
public record AppPasswords(Store store, OperationWriter writer, Sources sources) {
    private static final int MAX_NAME_CHARACTERS = 64;
    private static final Pattern NAME = Pattern.compile("\\P{Cc}{1," + MAX_NAME_CHARACTERS + "}");

    /** The name and creation time of an app password. */
    public record Listed(String name, Instant created) {}

    /** Makes an app password and returns it; it cannot be had again. Refused when the name is taken or the account has too many. */
    public WriteResult<String> add(String address, String name) {
        if (!NAME.matcher(name).matches() || !name.equals(name.strip())) {
            return new WriteResult.Refused<>(
                    Reason.INVALID,
                    "this is no name for an app password: give 1 to " + MAX_NAME_CHARACTERS
                            + " characters on one line, without blanks at the ends, such as 'phone'");
        }
        String password = AppSecret.generate(sources.random());
        byte[] value = new StoredAppPassword(name, sources.clock().instant(), AppSecret.hash(password)).encode();
        return withAccount(address, account -> write(account, new ObjectChange(0, Optional.of(value)), password));
    }

    /** The app passwords of an account, the oldest first. */
    public WriteResult<List<Listed>> list(String address) {
        return withAccount(address, _ -> listHere(address));
    }

    /** The same as far as this node knows them, without waiting for another one. */
    public WriteResult<List<Listed>> listHere(String address) {
        return new NamedAccounts(store, writer)
                .findHere(address)
                .then(found -> new WriteResult.Done<>(
                        objects(found.value().id()).stream()
                                .map(AppPasswords::listed)
                                .toList(),
                        Position.NONE));
    }

    /** Removes an app password and returns what was listed of it. Its sessions end on all nodes. */
    public WriteResult<Listed> remove(String address, String name) {
        return withAccount(
                address,
                account -> objects(account).stream()
                        .filter(object -> listed(object).name().equals(name))
                        .findFirst()
                        .map(object -> write(account, new ObjectChange(object.id(), Optional.empty()), listed(object)))
                        .orElseGet(() -> new WriteResult.Refused<>(
                                Reason.NOT_FOUND,
                                address + " has no app password '" + name + "'; 'agora account app-password list "
                                        + address + "' shows all")));
    }

    private <T> WriteResult<T> withAccount(String address, Function<AccountId, WriteResult<T>> work) {
        return new NamedAccounts(store, writer)
                .find(address)
                .then(found -> work.apply(found.value().id()));
    }

    private List<StoredObject> objects(AccountId account) {
        return store.read(reads -> reads.objects(account, ObjectKind.APP_PASSWORD));
    }

    private static Listed listed(StoredObject object) {
        StoredAppPassword stored = StoredAppPassword.decode(object.value());
        return new Listed(stored.name(), stored.created());
    }

    private <T> WriteResult<T> write(AccountId account, ObjectChange change, T value) {
        Command command = new Command.SetObjects(account, ObjectKind.APP_PASSWORD, List.of(change));
        return Writes.answer(writer.write(Requester.guard(command)), _ -> value);
    }
}
