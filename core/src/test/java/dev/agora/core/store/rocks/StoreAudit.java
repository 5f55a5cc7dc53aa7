package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.row.EmailCodec;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.StoredThread;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.UidBlock.Bit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Computes all that is derived from the rows of an account's messages anew, and compares it with what the store holds. */
public final class StoreAudit {
    private final StateReader state;
    private final StoredAccount account;
    private final AccountId id;
    private final List<StoredEmail> emails;
    private final List<StoredMailbox> mailboxes;

    private StoreAudit(StateReader state, StoredAccount account) {
        MailReads reads = new MailReads(state);
        this.state = state;
        this.account = account;
        this.id = account.id();
        this.emails = reads.messages(id).from(new EmailId(1), Integer.MAX_VALUE);
        this.mailboxes = reads.mailboxes(id);
    }

    /** Checks all accounts. */
    public static void check(RocksStore store) {
        store.readState(state -> {
            List<StoredAccount> accounts = new MailReads(state).ofEachAccount(row -> row);
            accounts.forEach(account -> new StoreAudit(state, account).check());
            return accounts;
        });
    }

    private void check() {
        mailboxes.forEach(this::checkMailbox);
        checkThreads();
        checkLists();
        checkChanges();
        checkBlobs();
        assertThat(account.storage().octets())
                .isEqualTo(emails.stream()
                        .filter(email -> !email.mailboxes().isEmpty())
                        .mapToLong(email -> email.content().octets())
                        .sum());
    }

    private void checkMailbox(StoredMailbox mailbox) {
        StoredMailbox.Totals totals = StoredMailbox.Totals.EMPTY;
        SortedSet<ThreadId> threads = new TreeSet<>();
        SortedSet<ThreadId> unread = new TreeSet<>();
        for (StoredEmail email : emails) {
            Optional<StoredEmail.Membership> place = email.in(mailbox.id());
            if (place.isPresent()) {
                totals = totals.with(email, place.get().isDeleted(), 1);
                assertThat(email.modSeq(mailbox.id()).isAfter(mailbox.changes().messages()))
                        .as("HIGHESTMODSEQ is the highest")
                        .isFalse();
                assertThat(new MailReads(state)
                                .messages(id)
                                .email(mailbox.id(), place.get().uid()))
                        .map(StoredEmail::id)
                        .contains(email.id());
            }
            if (place.isPresent() && !place.get().isDeleted()) {
                threads.add(email.thread());
                if (email.isUnread()) {
                    unread.add(email.thread());
                }
            }
        }
        assertThat(mailbox.totals()).isEqualTo(totals.withThreads(threads.size(), unread.size()));
        assertThat(uids(mailbox, Bit.PRESENT)).isEqualTo(uidsOf(mailbox, flags -> true));
        for (String flag : List.of(Flags.SEEN, Flags.ANSWERED, Flags.FLAGGED, Flags.DRAFT, Flags.DELETED)) {
            assertThat(uids(mailbox, Bit.of(flag))).isEqualTo(uidsOf(mailbox, flags -> flags.contains(flag)));
        }
    }

    private UidSet uids(StoredMailbox mailbox, Bit bit) {
        return new MailReads(state).messages(id).uids(mailbox.id(), bit, 1);
    }

    private UidSet uidsOf(StoredMailbox mailbox, Predicate<SortedSet<String>> wanted) {
        return UidSet.of(emails.stream()
                .filter(email -> email.in(mailbox.id()).isPresent() && wanted.test(email.flags(mailbox.id())))
                .mapToLong(email -> email.in(mailbox.id()).orElseThrow().uid().value())
                .toArray());
    }

    private void checkThreads() {
        SortedMap<ThreadId, Integer> visible = new TreeMap<>();
        for (StoredEmail email : emails) {
            visible.merge(email.thread(), email.isVisible() ? 1 : 0, Integer::sum);
            assertThat(state.get(Table.THREAD_PARTS, Keys.threadEmail(id, email.thread(), email.id())))
                    .isNotNull();
        }
        SortedMap<ThreadId, Integer> stored = new TreeMap<>();
        state.scanPrefix(Table.THREADS, Keys.account(id), (key, row) -> {
            StoredThread thread =
                    EmailCodec.thread(new ThreadId(Keys.emailOf(key).value()), row);
            stored.put(thread.id(), thread.emails());
            return true;
        });
        visible.values().removeIf(count -> count == 0);
        stored.values().removeIf(count -> count == 0);
        assertThat(stored).isEqualTo(visible);
    }

    private void checkLists() {
        SortedSet<String> expected = new TreeSet<>();
        for (StoredEmail email : emails) {
            if (email.isVisible()) {
                expected.add(listed(Optional.empty(), email));
            }
            email.mailboxes().forEach((mailbox, place) -> {
                if (!place.isDeleted()) {
                    expected.add(listed(Optional.of(mailbox), email));
                }
            });
        }
        assertThat(keys(Table.LISTS)).containsExactlyInAnyOrderElementsOf(expected);
    }

    private String listed(Optional<MailboxId> mailbox, StoredEmail email) {
        return HexFormat.of().formatHex(Keys.listed(id, mailbox, email.content().received(), email.id()));
    }

    private List<String> keys(Table table) {
        List<String> keys = new ArrayList<>();
        state.scanPrefix(
                table, Keys.account(id), (key, value) -> keys.add(HexFormat.of().formatHex(key)));
        return keys;
    }

    /** Each object stands once in the log of changes, where it changed last. */
    private void checkChanges() {
        Map<String, Position> seen = new TreeMap<>();
        state.scanPrefix(Table.CHANGES, Keys.account(id), (key, value) -> {
            String object = ChangeType.values()[key[Long.BYTES]] + " " + Keys.changedObject(key);
            assertThat(seen.put(object, Keys.changedAt(key))).as(object).isNull();
            assertThat(Keys.changedAt(key).isAfter(account.position())).isFalse();
            return true;
        });
        for (StoredEmail email : emails) {
            assertThat(seen)
                    .containsEntry("EMAIL " + email.id(), email.changes().last());
        }
        for (StoredMailbox mailbox : mailboxes) {
            assertThat(seen)
                    .containsEntry("MAILBOX " + mailbox.id(), mailbox.changes().last());
        }
    }

    private void checkBlobs() {
        for (StoredEmail email : emails) {
            byte[] blob = Keys.blob(email.content().blob());
            assertThat(state.get(
                            Table.BLOB_USES,
                            Keys.blobUse(email.content().blob(), id, email.id().value())))
                    .isNotNull();
            assertThat(state.get(Table.BLOBS, blob) == null && state.get(Table.LARGE_BLOBS, blob) == null)
                    .isFalse();
        }
    }
}
