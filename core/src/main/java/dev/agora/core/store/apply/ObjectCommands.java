package dev.agora.core.store.apply;

import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.ObjectCodec;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.ObjectOutcome;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAppPassword;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.row.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates, sets and removes small objects of accounts. Confined to the applying thread. */
final class ObjectCommands {
    /** Each change of the account is posted to each of them. */
    private static final int MOST_PUSH_SUBSCRIPTIONS = 100;
    /** Of all identities of an account, and of all its push subscriptions: they are read together, and no quota counts them. */
    private static final int MOST_OCTETS_OF_KIND = 512 * 1024;

    private static final String NO_PROPERTIES = "{}";

    private ObjectCommands() {}

    static OperationResult set(AccountEdit edit, Command.SetObjects command) {
        List<ObjectOutcome> outcomes = new ArrayList<>();
        for (ObjectChange change : command.changes()) {
            if (command.kind() == ObjectKind.APP_PASSWORD) {
                change.value().map(StoredAppPassword::decode).ifPresent(added -> requireRoom(edit, added.name()));
            }
            try {
                outcomes.add(new ObjectOutcome(set(edit, command.kind(), change), Optional.empty()));
            } catch (Refusal refusal) {
                outcomes.add(new ObjectOutcome(change.id(), Optional.of(refusal.result())));
            }
        }
        return new OperationResult.ObjectsChanged(outcomes);
    }

    /** Has clients read that identity again, for it shows the account's own address. No limit refuses that. */
    static void touchFirstIdentity(AccountEdit edit) {
        Optional<StoredObject> before = edit.reads().object(edit.id(), ObjectKind.IDENTITY, ObjectChange.ONLY);
        byte[] value = before.map(StoredObject::value).orElse(NO_PROPERTIES.getBytes(StandardCharsets.US_ASCII));
        var _ = write(edit, ObjectKind.IDENTITY, new ObjectChange(ObjectChange.ONLY, Optional.of(value)), before);
    }

    private static long set(AccountEdit edit, ObjectKind kind, ObjectChange change) {
        if (change.value()
                .filter(value -> value.length > ObjectChange.MOST_OCTETS)
                .isPresent()) {
            throw new Refusal(Reason.TOO_LARGE, "an object has at most " + ObjectChange.MOST_OCTETS + " octets");
        }
        MailReads reads = edit.reads();
        Optional<StoredObject> before = reads.object(edit.id(), kind, change.id());
        boolean isNew = before.isEmpty() && change.value().isPresent();
        if (before.isEmpty() && (!isNew || change.id() > ObjectChange.ONLY)) {
            throw new Refusal(Reason.NOT_FOUND, "there is no such object");
        }
        if (change.value().isPresent()
                && (kind == ObjectKind.IDENTITY || kind == ObjectKind.PUSH_SUBSCRIPTION)
                && edit.isBounded()) {
            requireRoom(
                    edit,
                    kind,
                    isNew,
                    change.value().get().length
                            - before.map(old -> old.value().length).orElse(0));
        }
        if (isNew
                && edit.writes().number(Table.OBJECTS, Keys.object(edit.id(), kind, 0)) >= ObjectChange.MOST_OF_KIND) {
            throw new Refusal(Reason.OVER_QUOTA, "an account has at most " + ObjectChange.MOST_OF_KIND + " of them");
        }
        return write(edit, kind, change, before);
    }

    private static long write(AccountEdit edit, ObjectKind kind, ObjectChange change, Optional<StoredObject> before) {
        count(edit, kind, (change.value().isPresent() ? 1 : 0) - (before.isPresent() ? 1 : 0));
        Position at = edit.log().next();
        long id = change.id() == 0 ? at.value() : change.id();
        Position created = before.map(StoredObject::created).orElse(at);
        byte[] key = Keys.object(edit.id(), kind, id);
        change.value()
                .ifPresentOrElse(
                        value -> edit.writes()
                                .put(Table.OBJECTS, key, ObjectCodec.encode(new StoredObject(id, created, at, value))),
                        () -> edit.writes().delete(Table.OBJECTS, key));
        Position last = before.map(StoredObject::changed).orElse(Position.NONE);
        kind.changeType()
                .ifPresent(type -> edit.log()
                        .move(
                                type,
                                last,
                                new StoredChange(id, at, created, change.value().isEmpty())));
        return id;
    }

    private static void requireRoom(AccountEdit edit, ObjectKind kind, boolean isNew, int moreOctets) {
        List<StoredObject> all = edit.reads().objects(edit.id(), kind);
        if (isNew && kind == ObjectKind.PUSH_SUBSCRIPTION && all.size() >= MOST_PUSH_SUBSCRIPTIONS) {
            throw new Refusal(
                    Reason.OVER_QUOTA, "an account has at most " + MOST_PUSH_SUBSCRIPTIONS + " push subscriptions");
        }
        long octets = all.stream().mapToLong(object -> object.value().length).sum();
        if (moreOctets > 0 && octets + moreOctets > MOST_OCTETS_OF_KIND) {
            throw new Refusal(
                    Reason.OVER_QUOTA,
                    "all of them together have at most " + MOST_OCTETS_OF_KIND + " octets: remove some");
        }
    }

    /** Refuses the whole command. It is checked here because two nodes may add an app password at the same time. */
    private static void requireRoom(AccountEdit edit, String name) {
        List<String> names = edit.reads().objects(edit.id(), ObjectKind.APP_PASSWORD).stream()
                .map(object -> StoredAppPassword.decode(object.value()).name())
                .toList();
        if (names.contains(name)) {
            throw new Refusal(
                    Reason.EXISTS,
                    "the account has an app password '" + name + "' already: remove it, or give another name");
        }
        if (names.size() >= StoredAppPassword.MOST) {
            throw new Refusal(
                    Reason.OVER_QUOTA,
                    "an account has at most " + StoredAppPassword.MOST + " app passwords: remove one first");
        }
    }

    /** Keeps the number of objects of a kind, so that no new one has to look at all. */
    private static void count(AccountEdit edit, ObjectKind kind, int more) {
        byte[] key = Keys.object(edit.id(), kind, 0);
        if (more != 0) {
            edit.writes().put(Table.OBJECTS, key, Keys.number(edit.writes().number(Table.OBJECTS, key) + more));
        }
    }
}
