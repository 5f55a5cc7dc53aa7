package dev.agora.core.node.security;

import dev.agora.core.certificate.KeyedChain;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides when a node replaces its self-signed certificate, which clients may have pinned. Confined to the lane of {@link ClientCertificates}. */
final class SelfSignedRenewal {
    /** A machine may boot in the past. Within this time NTP has set its clock. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Since when the clock is before the certificate's beginning, by that clock; null while it is not. */
    private @Nullable Instant earlySince;

    /** Whether the certificate ends soon, or was made while the clock was ahead: then it has not begun for {@link #PATIENCE}. */
    boolean isDue(KeyedChain own, Instant now) {
        if (!now.isBefore(own.begins())) {
            earlySince = null;
            return own.endsSoon(now);
        }
        if (earlySince == null || now.isBefore(earlySince)) {
            earlySince = now;
        }
        return now.isAfter(earlySince.plus(PATIENCE));
    }
}
