package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.AccountEditor;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.security.Requester;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The administration's methods that make, change and delete accounts. Safe for all threads; may block on a commit. */
record AccountAdmin(ReplicatedAccounts accounts) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int SHORTEST_PASSWORD = 8;

    Map<String, AdminHandler> handlers() {
        return Map.of(
                "x:Account/add", this::add,
                "x:Account/setPassword", arguments -> account(edit(arguments).setPassword(password(arguments))),
                "x:Account/disable", arguments -> account(editAnother(arguments).setEnabled(false)),
                "x:Account/enable", arguments -> account(edit(arguments).setEnabled(true)),
                "x:Account/setQuota", this::quota,
                "x:Account/setAlias", this::alias,
                "x:Account/rename", this::rename,
                "x:Account/share", this::share,
                "x:Account/setRole", this::role,
                "x:Account/delete", arguments -> account(editAnother(arguments).delete()));
    }

    /** The new password of an account. @throws AdminException when it is short and {@code force} is not true */
    static String password(JsonNode arguments) throws AdminException {
        String password = AdminHandler.required(arguments, "password");
        if (password.codePointCount(0, password.length()) < SHORTEST_PASSWORD
                && !arguments.path("force").asBoolean()) {
            throw new AdminException("the password has fewer than " + SHORTEST_PASSWORD
                    + " characters: give a longer one, or insist with --force on the command line");
        }
        return password;
    }

    private JsonNode add(JsonNode arguments) throws AdminException {
        if (!arguments.path("force").asBoolean()) {
            refuseDuringRestore(". If this address is not in the backup, insist with --force on the command line");
        }
        return account(accounts.add(AdminHandler.required(arguments, "address"), password(arguments)));
    }

    private void refuseDuringRestore(String wayAround) throws AdminException {
        if (Imports.beingRestored(accounts.store()).isPresent()) {
            throw new AdminException(
                    "a restore has not ended, and it leaves out the mail and the aliases of an address that is taken. Let it end"
                            + wayAround);
        }
    }

    private JsonNode quota(JsonNode arguments) throws AdminException {
        long octets = AdminHandler.number(arguments, "octets", 0, Long.MAX_VALUE)
                .orElseThrow(
                        () -> new AdminException("octets must be a whole number below 2^63; 0 stands for no bound"));
        ObjectNode result = account(edit(arguments).setQuota(octets));
        long used = octets == 0 ? 0 : used(new AccountId(result.path("id").asLong()));
        return used == 0 || used < octets
                ? result
                : result.put("warning", "the account holds that much already, so it takes no new mail");
    }

    /** The octets of an account's mail; 0 when they cannot be read now, for the change is made all the same. */
    private long used(AccountId id) {
        try {
            return accounts.byIds(List.of(id)).stream()
                    .mapToLong(ReplicatedAccounts.Account::octets)
                    .sum();
        } catch (UnavailableException unreadable) {
            return 0;
        }
    }

    private JsonNode alias(JsonNode arguments) throws AdminException {
        JsonNode present = arguments.path("present");
        if (!present.isBoolean()) {
            throw new AdminException("present must be true to add the alias, or false to take it away");
        }
        String alias = AdminHandler.required(arguments, "alias");
        if (arguments.hasNonNull("from")) {
            if (!present.asBoolean()) {
                throw new AdminException(
                        "an alias is either removed or taken from another account: ask for one of the two");
            }
            return account(edit(arguments).takeAlias(alias, AdminHandler.required(arguments, "from")));
        }
        if (present.asBoolean()) {
            refuseDuringRestore("");
            return account(edit(arguments).setAlias(alias, true));
        }
        Optional<String> other = accounts.otherSpelling(alias);
        ObjectNode result = account(edit(arguments).setAlias(alias, false));
        other.ifPresent(spelling ->
                result.put("warning", "it still gets mail and logs in, as another spelling of " + spelling));
        return result;
    }

    private JsonNode rename(JsonNode arguments) throws AdminException {
        refuseDuringRestore("");
        return account(edit(arguments).rename(AdminHandler.required(arguments, "to")));
    }

    private JsonNode share(JsonNode arguments) throws AdminException {
        String word = AdminHandler.required(arguments, "sharing");
        ReplicatedAccounts.Sharing sharing = Arrays.stream(ReplicatedAccounts.Sharing.values())
                .filter(known -> known.name().equals(word))
                .findFirst()
                .orElseThrow(() -> new AdminException("'" + word + "' is no way of sharing: give READ, WRITE or NONE"));
        return account(accounts.share(
                AdminHandler.required(arguments, "address"), AdminHandler.required(arguments, "with"), sharing));
    }

    private JsonNode role(JsonNode arguments) throws AdminException {
        String word = AdminHandler.required(arguments, "role");
        AdminRole role = AdminRole.of(word)
                .orElseThrow(() -> new AdminException("'" + word + "' is no role: give admin, viewer or none"));
        return account((role == AdminRole.ADMIN ? edit(arguments) : editAnother(arguments)).setRole(role));
    }

    /** Since nobody dismisses herself, and each change needs its requester's right, one administrator always remains. */
    private AccountEditor editAnother(JsonNode arguments) throws AdminException {
        String address = LinearText.lower(AdminHandler.required(arguments, "address"));
        if (Requester.present().filter(who -> who.address().equals(address)).isPresent()) {
            throw new AdminException(
                    address
                            + " is your own account, and you would lock yourself out: ask another administrator, or use the command line of a node");
        }
        return edit(arguments);
    }

    private AccountEditor edit(JsonNode arguments) throws AdminException {
        AccountEditor editor = accounts.edit(AdminHandler.required(arguments, "address"));
        return StateCheck.expected(arguments).map(editor::ifInState).orElse(editor);
    }

    private static ObjectNode account(WriteResult<AccountId> result) throws AdminException {
        WriteResult.Done<AccountId> done =
                AdminWrites.done(result, "look with 'agora account list' before trying again");
        return JSON.objectNode()
                .put("id", done.value().value())
                .put("position", done.position().value());
    }
}
