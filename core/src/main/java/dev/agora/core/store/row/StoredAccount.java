package dev.agora.core.store.row;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * An account's row.
 *
 * @param address its name; {@code aliases} are more addresses by which it gets mail and logs in
 * @param passwordHash one or more hashes of its password with blanks between them, preceded by {@code !} while the account may not log in
 */
public record StoredAccount(
        AccountId id,
        String address,
        List<String> aliases,
        String passwordHash,
        Positions positions,
        Counters counters,
        Storage storage) {
    private static final String DISABLED = "!";

    /** Copies the list. */
    public StoredAccount {
        aliases = List.copyOf(aliases);
    }

    /** The account's last position, and the last position of each type, which JMAP calls a state. */
    public record Positions(Position last, Map<ChangeType, Position> states) {
        /** Before the first change. */
        public static final Positions NONE = new Positions(Position.NONE, Map.of());

        /** Copies the map. */
        public Positions {
            Map<ChangeType, Position> copy = new EnumMap<>(ChangeType.class);
            copy.putAll(states);
            states = Collections.unmodifiableMap(copy);
        }
    }

    /** Last ids given out, and how many mailboxes there are. */
    public record Counters(long mailbox, long email, long uidValidity, long mailboxes) {}

    /**
     * The size of an account's messages, and its quota.
     *
     * @param octets of all messages, each once
     * @param quota most octets; 0 for no bound
     */
    public record Storage(long octets, long quota) {
        /** No messages and no bound. */
        public static final Storage EMPTY = new Storage(0, 0);

        /** Whether so many octets more would exceed the quota. */
        public boolean refuses(long more) {
            return quota > 0 && octets + more > quota;
        }

        /** With so many octets more, or less. */
        public Storage with(long more) {
            return new Storage(Math.max(0, octets + more), quota);
        }
    }

    /** The last position given out in it. */
    public Position position() {
        return positions.last;
    }

    /** The same with another hash; one that may not log in still may not. */
    public StoredAccount withPasswordHash(String hash) {
        return withStoredHash(isDisabled() ? DISABLED + hash : hash);
    }

    /** Whether another account has the same salted hash, whichever of the two is disabled. */
    public boolean hasHashOf(StoredAccount other) {
        return withEnabled(true).passwordHash.equals(other.withEnabled(true).passwordHash);
    }

    /** Whether it may not log in. */
    public boolean isDisabled() {
        return passwordHash.startsWith(DISABLED);
    }

    /** The same, which may log in or not. */
    public StoredAccount withEnabled(boolean isEnabled) {
        String bare = isDisabled() ? passwordHash.substring(DISABLED.length()) : passwordHash;
        return withStoredHash(isEnabled ? bare : DISABLED + bare);
    }

    private StoredAccount withStoredHash(String stored) {
        return new StoredAccount(id, address, aliases, stored, positions, counters, storage);
    }

    /** The same with other aliases. */
    public StoredAccount withAliases(List<String> other) {
        return new StoredAccount(id, address, other, passwordHash, positions, counters, storage);
    }

    /** The same at other positions. */
    public StoredAccount movedTo(Positions other) {
        return new StoredAccount(id, address, aliases, passwordHash, other, counters, storage);
    }

    /** The same with other counters. */
    public StoredAccount withCounters(Counters other) {
        return new StoredAccount(id, address, aliases, passwordHash, positions, other, storage);
    }

    /** The same with other messages, or another quota. */
    public StoredAccount withStorage(Storage other) {
        return new StoredAccount(id, address, aliases, passwordHash, positions, counters, other);
    }
}
