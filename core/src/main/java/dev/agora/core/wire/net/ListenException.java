package dev.agora.core.wire.net;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Causes;

/** A listener could not be started; the message names the address and the remedy. */
public final class ListenException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /** Describes why {@code config} could not be bound. */
    ListenException(ListenerConfig config, Throwable cause) {
        super(describe(config, cause), cause);
    }

    /** Whether the address is none of this machine. No other port would help then. */
    boolean isForeignAddress() {
        return LinearText.lower(String.valueOf(getMessage())).contains("assign requested address");
    }

    /** Whether the system does not let this process have the port. */
    boolean isForbidden() {
        return LinearText.lower(String.valueOf(getMessage())).contains("permission");
    }

    private static String describe(ListenerConfig config, Throwable cause) {
        HostPort address = config.address();
        String reason = String.valueOf(cause.getMessage());
        String lower = LinearText.lower(reason);
        String remedy;
        if (lower.contains("permission")) {
            remedy = address.port() < FIRST_UNPRIVILEGED_PORT
                    ? "ports below 1024 need the capability CAP_NET_BIND_SERVICE; grant it or set " + config.setting()
                    : "set " + config.setting() + " to a port this user may bind";
        } else if (lower.contains("in use")) {
            remedy = "another program listens there; stop it or set " + config.setting()
                    + " to a free port ('ss -ltnp sport = :" + address.port() + "' names it)";
        } else if (Causes.isShortage(cause)) {
            remedy = "raise the limit of open files, or look at what takes them";
        } else {
            remedy = "check that the address belongs to this machine and " + config.setting() + " is right";
        }
        return config.name() + " cannot listen on " + address + ": " + reason + "; " + remedy;
    }
}
