package dev.agora.coordinator.p2p;

import static dev.agora.spi.CoordinatorException.config;
import static dev.agora.spi.CoordinatorException.passing;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.support.Failures;
import java.util.Locale;
import java.util.regex.Pattern;

/** Translates the native library's texts into the coordinator's failures; no build path leaves here. */
final class ZenohErrors {
    private static final Pattern PLACE = Pattern.compile("\\s+at\\s+\\S+\\.rs:\\d+\\.?");

    private ZenohErrors() {}

    /** Why a session at {@code local} could not be opened. */
    static CoordinatorException opening(ZenohFailure failure, PeerAddress local) {
        String said = clean(failure);
        String lower = said.toLowerCase(Locale.ROOT);
        String where = local.host() + " port " + local.port();
        String head = "cannot listen at " + where;
        if (lower.startsWith("configuration")) {
            return config("CONFIG_REFUSED", "Zenoh refuses its " + said + "; mend the property 'config'");
        }
        if (lower.contains("address already in use") || lower.contains("addrinuse")) {
            return config(
                    "PORT_IN_USE", head + ": the port is in use; stop what uses it, or set another cluster.bus-port");
        }
        if (lower.contains("cannot assign requested address") || lower.contains("addrnotavailable")) {
            return config(
                    "NO_SUCH_ADDRESS",
                    head + ": this machine has no such address; mend cluster.bind-addr or cluster.advertise-addr");
        }
        if (lower.contains("permission denied")) {
            return config("NO_RIGHT", head + ": permission denied; choose a port above 1023");
        }
        if (lower.matches("(?s).*(certificate|private key|tls).*") && !lower.contains("os error")) {
            return config("BAD_CERTIFICATE", head + " with TLS: the certificates were refused: " + said);
        }
        return passing("OPEN_FAILED", "Zenoh could not be opened at " + where + ": " + said);
    }

    /** The library's text without source places and bounded. */
    static String clean(ZenohFailure failure) {
        return Failures.bounded(
                PLACE.matcher(String.valueOf(failure.getMessage())).replaceAll(""));
    }
}
