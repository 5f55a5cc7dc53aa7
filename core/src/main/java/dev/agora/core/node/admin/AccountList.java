package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.Paging;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Listing;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.security.ReplicatedAccounts.Account;
import dev.agora.core.security.ReplicatedAccounts.Sharing;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** {@code x:Account/get}, and the search for an administrator. Safe for all threads; may wait for the other nodes. */
record AccountList(ReplicatedAccounts accounts) {
    /** Fewer than a page has: an account may have a thousand aliases, and this answer cannot end early. */
    private static final int MOST_IDS = 50;

    JsonNode get(JsonNode arguments) throws AdminException {
        Listing<Account> page = arguments.hasNonNull("ids")
                ? new Listing<>(accounts.byIds(ids(arguments)), Optional.empty())
                : page(arguments);
        return Paging.answer(page.map(AccountList::json));
    }

    /** The address of the first administrator who may log in, as far as this node knows. */
    Optional<String> firstAdministrator() {
        return accounts.byIds(accounts.store().read(reads -> reads.accountsWithOnly(ObjectKind.ADMIN_ROLE))).stream()
                .filter(account -> account.role() == AdminRole.ADMIN && !account.isDisabled())
                .map(Account::address)
                .min(Comparator.naturalOrder());
    }

    private Listing<Account> page(JsonNode arguments) throws AdminException {
        Listing.Request request = Paging.request(arguments);
        if (!arguments.path("local").asBoolean() && !accounts.catchUp()) {
            throw new AdminException("this node cannot confirm with the others that it knows all accounts;"
                    + " 'agora cluster status' says why, and 'agora account list --local' shows those that it knows");
        }
        return accounts.list(request);
    }

    private static List<AccountId> ids(JsonNode arguments) throws AdminException {
        JsonNode ids = arguments.path("ids");
        boolean areIds = ids.isArray()
                && ids.size() <= MOST_IDS
                && ids.valueStream().allMatch(id -> id.isIntegralNumber() && id.canConvertToLong() && id.asLong() > 0);
        if (!areIds || arguments.size() > 1) {
            throw AdminException.invalidArguments(
                    "ids must be a list of at most " + MOST_IDS + " ids of accounts, and the only argument");
        }
        return ids.valueStream().map(id -> new AccountId(id.asLong())).toList();
    }

    private static ObjectNode json(Account account) {
        ObjectNode row = JsonNodeFactory.instance
                .objectNode()
                .put("id", account.id().value())
                .put("address", account.address())
                .put("disabled", account.isDisabled())
                .put("octets", account.octets())
                .put("quota", account.quota())
                .put("role", account.role().word())
                .put("state", account.state());
        account.aliases().forEach(row.putArray("aliases")::add);
        ArrayNode shares = row.putArray("shares");
        account.shares()
                .forEach(share -> shares.addObject()
                        .put("address", share.name())
                        .put("sharing", (share.isReadOnly() ? Sharing.READ : Sharing.WRITE).name()));
        return row;
    }
}
