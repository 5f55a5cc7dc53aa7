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
 * @param passwordHash one or more hashes of its password with blanks between them, preceded by {@code !} while the account may not log in
 */
public record StoredAccount(
        AccountId id,
        Addresses addresses,
        String passwordHash,
        Positions positions,
        Counters counters,
        Storage storage) {
    private static final String DISABLED = "!";

    /**
     * What an account is called, in lower case.
     *
     * @param own its name
     * @param aliases more addresses by which it gets mail and logs in
     * @param first the name with which it was made. Imports know it by that after a renaming, also when the address has gone to another account
     */
    public record Addresses(String own, List<String> aliases, String first) {
        /** Copies the list. */
        public Addresses {
            aliases = List.copyOf(aliases);
        }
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

    /** Its own address. */
    public String address() {
        return addresses.own;
    }

    /** Its other addresses. */
    public List<String> aliases() {
        return addresses.aliases;
    }

    /** Whether an address is its own or an alias. */
    public boolean hasAddress(String address) {
        return address().equals(address) || aliases().contains(address);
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
        return new StoredAccount(id, addresses, stored, positions, counters, storage);
    }

    /** The same with other aliases. */
    public StoredAccount withAliases(List<String> other) {
        return withAddresses(new Addresses(address(), other, addresses.first));
    }

    /** The same with another own address, which is no alias then. */
    public StoredAccount withAddress(String address) {
        List<String> others =
                aliases().stream().filter(alias -> !alias.equals(address)).toList();
        return withAddresses(new Addresses(address, others, addresses.first));
    }

    private StoredAccount withAddresses(Addresses other) {
        return new StoredAccount(id, other, passwordHash, positions, counters, storage);
    }

    /** The same at other positions. */
    public StoredAccount movedTo(Positions other) {
        return new StoredAccount(id, addresses, passwordHash, other, counters, storage);
    }

    /** The same with other counters. */
    public StoredAccount withCounters(Counters other) {
        return new StoredAccount(id, addresses, passwordHash, positions, other, storage);
    }

    /** The same with other messages, or another quota. */
    public StoredAccount withStorage(Storage other) {
        return new StoredAccount(id, addresses, passwordHash, positions, counters, other);
    }
}
