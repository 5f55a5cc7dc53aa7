package dev.agora.core.node.admin;

import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredCoordinator;
import java.util.function.BooleanSupplier;

/** The state of the coordinator, which {@code ifInState} is compared with. Safe for all threads; blocks. */
public record CoordinatorState(Store store, BooleanSupplier catchUp) {
    /** The state changes with the value in force, and not with a switch that is rolled back. */
    static String of(StoredCoordinator coordinator) {
        return Long.toString(coordinator.epoch());
    }

    /** The error for a call that another change has overtaken. */
    static AdminException mismatch() {
        return StateCheck.mismatch("somebody else has changed the coordinator meanwhile");
    }

    /** The row with all that the cluster has acknowledged. @throws AdminException when it has another state, or this node cannot catch up */
    StoredCoordinator require(String expected) throws AdminException {
        requireCurrent();
        return store.read(MailReads::coordinator)
                .filter(row -> of(row).equals(expected))
                .orElseThrow(CoordinatorState::mismatch);
    }

    /** Returns when this node has all that the cluster has acknowledged. @throws AdminException when it cannot catch up */
    void requireCurrent() throws AdminException {
        if (!catchUp.getAsBoolean()) {
            throw new AdminException(
                    "this node cannot confirm with the others that it is up to date, so nothing was changed;"
                            + " 'agora cluster status' says why");
        }
    }
}
