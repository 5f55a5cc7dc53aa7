package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;

/** One operation's changes to one account. {@link #finish} writes what its parts hold in memory. Confined to the applying thread. */
final class AccountEdit {
    private final WriteSet writes;
    private final Place place;
    private final ChangeLog log;
    private final MailboxRows mailboxes;
    private final ThreadRows threads;
    private final EmailRows emails;
    private final Load load = new Load();
    private final Overhead overhead;
    private final StoredAccount before;
    private StoredAccount account;

    AccountEdit(WriteSet writes, StoredAccount account, Place place) {
        this.writes = writes;
        this.place = place;
        this.before = account;
        this.account = account;
        this.log = new ChangeLog(writes, account, place);
        this.mailboxes = new MailboxRows(writes, account.id());
        this.threads = new ThreadRows(writes, account.id(), mailboxes, load);
        this.overhead = new Overhead(writes, account.id());
        this.emails = new EmailRows(this);
    }

    /** Begins to change an account; refused when there is none. */
    static AccountEdit open(WriteSet writes, AccountId id, Place place) {
        StoredAccount account = writes.reads()
                .account(id)
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no account " + id));
        return new AccountEdit(writes, account, place);
    }

    AccountId id() {
        return before.id();
    }

    Place place() {
        return place;
    }

    ChangeLog log() {
        return log;
    }

    MailboxRows mailboxes() {
        return mailboxes;
    }

    ThreadRows threads() {
        return threads;
    }

    EmailRows emails() {
        return emails;
    }

    Load load() {
        return load;
    }

    Overhead overhead() {
        return overhead;
    }

    boolean hasFormat(int format) {
        return writes.hasFormat(format);
    }

    /** Whether the log has reached {@link LogFormats#BOUNDED_WORK}. */
    boolean isBounded() {
        return hasFormat(LogFormats.BOUNDED_WORK);
    }

    /** Whether this operation has done enough, and must leave further messages to another one. */
    boolean isFull() {
        return load.isFull() && isBounded();
    }

    WriteSet writes() {
        return writes;
    }

    /** What is stored; without what this edit holds in memory. */
    MailReads reads() {
        return writes.reads();
    }

    MessageReads messages() {
        return reads().messages(id());
    }

    StoredAccount account() {
        return account;
    }

    void put(StoredAccount changed) {
        account = changed;
    }

    EmailId nextEmail() {
        StoredAccount.Counters counters = account.counters();
        account = account.withCounters(new StoredAccount.Counters(
                counters.mailbox(), counters.email() + 1, counters.uidValidity(), counters.mailboxes()));
        return new EmailId(account.counters().email());
    }

    /** Refuses what would exceed the account's quota. */
    void requireRoom(long octets) {
        if (account.storage().refuses(octets)) {
            throw new Refusal(
                    Reason.OVER_QUOTA,
                    "the messages of this account take " + account.storage().octets() + " octets, " + octets
                            + " more would exceed its quota of "
                            + account.storage().quota());
        }
    }

    /** Refuses a client's operation whose rows have made the {@link Overhead} too large. */
    void requireRoomForRows() {
        overhead.requireWithin(account.storage().quota());
    }

    /** Counts octets that came, or went. */
    void store(long octets) {
        account = account.withStorage(account.storage().with(octets));
    }

    /** Writes the account, notes whether it moved, and returns its position. */
    Position finish() {
        threads.write(log);
        mailboxes.write(log);
        overhead.write();
        if (log.range().isPresent()) {
            account = account.movedTo(log.positions());
        }
        if (!account.equals(before) || writes.get(Table.ACCOUNTS, Keys.account(id())) == null) {
            writes.put(Table.ACCOUNTS, Keys.account(id()), RowCodec.encode(account));
        }
        if (log.range().isPresent() || !log.types().isEmpty()) {
            writes.moved(id(), new Effects.Move(log.types(), account.position()));
        }
        return account.position();
    }
}
