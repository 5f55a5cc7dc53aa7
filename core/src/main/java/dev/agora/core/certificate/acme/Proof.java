package dev.agora.core.certificate.acme;

import java.io.IOException;
import java.util.List;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.challenge.TokenChallenge;

/** Publishes the challenge answers that prove control of names to an ACME server. Blocks. */
interface Proof {
    /** One name that is to be proved. */
    record Asked(Authorization authorization, TokenChallenge challenge) {
        String host() {
            return authorization.getIdentifier().getDomain();
        }
    }

    /** Shows it, for all names of an order at once. @throws IOException when it is not known to be shown */
    void show(List<Asked> asked) throws IOException, InterruptedException;

    /** Takes it away. @throws IOException when it may still be there */
    void hide(List<Asked> asked) throws IOException, InterruptedException;
}
