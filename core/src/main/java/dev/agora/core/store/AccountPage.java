package dev.agora.core.store;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Listing;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gathers one page of accounts from the table of addresses. An account stands at its address. When only aliases have the wanted text, it stands at the first of
 * those. The row of an account is read only when one of its names has the text. Confined to its read.
 */
final class AccountPage implements StateReader.RowVisitor {
    /** A page ends early with so many aliases, so that its answer takes a few megabytes at most. */
    private static final int MOST_ALIASES = 10_000;

    private final MailReads reads;
    private final Listing.Request request;
    private final List<StoredAccount> accounts = new ArrayList<>();
    private int aliases;
    private Optional<String> next = Optional.empty();

    private AccountPage(MailReads reads, Listing.Request request) {
        this.reads = reads;
        this.request = request;
    }

    static Listing<StoredAccount> read(MailReads reads, Listing.Request request) {
        AccountPage page = new AccountPage(reads, request);
        reads.rows().scan(Table.ADDRESSES, Keys.text(request.from()), Keys.after(new byte[0]), page);
        return new Listing<>(page.accounts, page.next);
    }

    @Override
    public boolean row(byte[] key, byte[] id) {
        String name = new String(key, StandardCharsets.UTF_8);
        if (request.matches(name)) {
            reads.account(new AccountId(Keys.number(id)))
                    .filter(account -> standsAt(account, name))
                    .ifPresent(account -> take(account, name));
        }
        return next.isEmpty();
    }

    private boolean standsAt(StoredAccount account, String name) {
        return Stream.concat(Stream.of(account.address()), account.aliases().stream())
                .filter(request::matches)
                .findFirst()
                .equals(Optional.of(name));
    }

    private void take(StoredAccount account, String name) {
        if (accounts.size() == request.limit() || aliases >= MOST_ALIASES) {
            next = Optional.of(name);
        } else {
            accounts.add(account);
            aliases += account.aliases().size();
        }
    }
}
