package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.Table;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives each object that an operation changes the account's next position, and keeps the log of changes: one row an object, moved when it changes, so
 * that a client which asks for changes hears of each object once. Confined to the applying thread.
 */
final class ChangeLog {
    private final WriteSet writes;
    private final AccountId account;
    private final Place place;
    private final Map<ChangeType, Position> states = new EnumMap<>(ChangeType.class);
    private final Set<ChangeType> types = EnumSet.noneOf(ChangeType.class);
    private Position first = Position.NONE;
    private Position last;

    ChangeLog(WriteSet writes, StoredAccount account, Place place) {
        this.writes = writes;
        this.account = account.id();
        this.place = place;
        this.last = account.position();
        this.states.putAll(account.positions().states());
    }

    /** The next position of the account. */
    Position next() {
        boolean isFirst = first.equals(Position.NONE);
        last = isFirst ? place.after(last) : new Position(last.value() + 1);
        first = isFirst ? last : first;
        return last;
    }

    /** Moves an object from where it stood, {@link Position#NONE} for a new one, to the position of its change. */
    void move(ChangeType type, Position before, StoredChange change) {
        if (!before.equals(Position.NONE)) {
            writes.delete(Table.CHANGES, Keys.change(account, type, before, change.object()));
        }
        writes.put(Table.CHANGES, Keys.change(account, type, change.at(), change.object()), change.encode());
        changed(type, change.at());
    }

    /** Notes a change of a type that has no objects to list. */
    void changed(ChangeType type, Position at) {
        states.put(type, at);
        types.add(type);
    }

    /** Kinds of object that changed. */
    Set<ChangeType> types() {
        return types;
    }

    /** The positions given; empty when nothing changed. */
    Optional<PositionRange> range() {
        return first.equals(Position.NONE) ? Optional.empty() : Optional.of(new PositionRange(first, last));
    }

    /** The account's positions afterwards. */
    StoredAccount.Positions positions() {
        return new StoredAccount.Positions(last, states);
    }
}
