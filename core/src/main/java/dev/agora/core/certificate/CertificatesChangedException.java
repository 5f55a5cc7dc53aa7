package dev.agora.core.certificate;

import java.io.IOException;

/** A change was refused because the stored certificates are no longer in the state that its author saw. */
public final class CertificatesChangedException extends IOException {
    /** What happened, for the administrator. */
    public static final String CAUSE = "a certificate was added, renewed or removed meanwhile";

    private static final long serialVersionUID = 1L;

    CertificatesChangedException() {
        super(CAUSE);
    }
}
