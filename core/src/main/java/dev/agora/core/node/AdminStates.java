package dev.agora.core.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.security.AccountService;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.StoredCoordinator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The states that {@code ifInState} is compared with, read after this node has caught up with the cluster. Safe for all threads; blocks. */
record AdminStates(AccountService accounts, Store store, BooleanSupplier catchUp) implements StateCheck.States {
    /** The state of the coordinator: it changes with the value in force, and not with a switch that is rolled back. */
    static String of(StoredCoordinator coordinator) {
        return Long.toString(coordinator.epoch());
    }

    @Override
    public Optional<String> of(StateCheck.Subject subject, JsonNode arguments) throws AdminException {
        return switch (subject) {
            case ACCOUNT -> account(AdminHandler.required(arguments, "address").toLowerCase(Locale.ROOT));
            case COORDINATOR -> coordinator();
        };
    }

    private Optional<String> account(String address) throws AdminException {
        return accounts.list().orElseThrow(AdminStates::unconfirmed).stream()
                .filter(account ->
                        account.address().equals(address) || account.aliases().contains(address))
                .map(AccountService.Account::state)
                .findFirst();
    }

    private Optional<String> coordinator() throws AdminException {
        if (!catchUp.getAsBoolean()) {
            throw unconfirmed();
        }
        return store.read(MailReads::coordinator).map(AdminStates::of);
    }

    private static AdminException unconfirmed() {
        return new AdminException(
                "this node cannot confirm with the others that it is up to date, so nothing was changed;"
                        + " 'agora cluster status' says why");
    }
}
