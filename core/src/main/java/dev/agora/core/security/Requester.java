package dev.agora.core.security;

import dev.agora.core.store.command.Command;
import java.util.Optional;

/**
 * The administrator for whom the present thread changes accounts. The log refuses each such change once her own account has changed, so a call that is under way
 * cannot undo her dismissal (ADR 141). The command line has no requester. Immutable.
 *
 * @param address that of her account
 * @param state the {@link ReplicatedAccounts.Account#state()} of her account, read before her right was checked
 */
public record Requester(String address, String state) {
    private static final ScopedValue<Requester> PRESENT = ScopedValue.newInstance();

    /** Does {@code work} for this administrator, on the calling thread. */
    public <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> work) throws X {
        return ScopedValue.where(PRESENT, this).call(work);
    }

    /** For whom this thread works; empty for the command line. */
    public static Optional<Requester> present() {
        return PRESENT.isBound() ? Optional.of(PRESENT.get()) : Optional.empty();
    }

    /** The command, on the condition that the requester's account has not changed. */
    static Command guard(Command command) {
        return present()
                .<Command>map(requester -> new Command.IfAccountInState(requester.address, requester.state, command))
                .orElse(command);
    }
}
