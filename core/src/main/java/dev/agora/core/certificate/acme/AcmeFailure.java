package dev.agora.core.certificate.acme;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An order produced no certificate. The message says why, and the remedy where there is one. */
final class AcmeFailure extends IOException {
    private static final long serialVersionUID = 1L;

    private final @Nullable Instant notBefore;

    AcmeFailure(String message, @Nullable Throwable cause, Optional<Instant> notBefore) {
        super(message, cause);
        this.notBefore = notBefore.orElse(null);
    }

    AcmeFailure(String message) {
        this(message, null, Optional.empty());
    }

    /** When the server takes orders again, if it said so. */
    Optional<Instant> notBefore() {
        return Optional.ofNullable(notBefore);
    }
}
