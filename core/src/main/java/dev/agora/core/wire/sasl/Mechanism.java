package dev.agora.core.wire.sasl;

import dev.agora.core.runtime.RandomSource;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** One login by SASL, for IMAP and for the MTA (RFC 4422). Its texts are those before Base64. May block; confined to one thread. */
public sealed interface Mechanism permits PlainMechanism, LoginMechanism, ScramMechanism {
    /** The mechanisms that are offered, the best first. */
    static List<String> names(Authenticator accounts) {
        return accounts.scram().isPresent()
                ? List.of(ScramMechanism.NAME, "PLAIN", "LOGIN")
                : List.of("PLAIN", "LOGIN");
    }

    /** Begins a login of a client at {@code peer}, where that is known; empty when the name, in capitals, is not offered. */
    static Optional<Mechanism> begin(
            String name, Authenticator accounts, Optional<InetAddress> peer, RandomSource random) {
        Passwords passwords =
                (user, password) -> new Step.Done(peer.map(address -> accounts.verify(user, password, address))
                        .orElseGet(() -> accounts.verify(user, password)));
        return switch (name) {
            case "PLAIN" -> Optional.of(new PlainMechanism(passwords));
            case "LOGIN" -> Optional.of(new LoginMechanism(passwords));
            case ScramMechanism.NAME -> accounts.scram().map(logins -> ScramMechanism.begin(logins, peer, random));
            default -> Optional.empty();
        };
    }

    /** What a client is asked that has sent no initial response. */
    default String firstChallenge() {
        return "";
    }

    /** Takes the client's next response. Only a {@link Step.Challenge} is followed by another one. */
    Step respond(String response);

    /** Verifies a password that a client has sent. */
    @FunctionalInterface
    interface Passwords {
        /** The end of the login. */
        Step verify(String user, String password);
    }

    /** The server's next step after a client's response. */
    sealed interface Step {
        /** The client is to answer this. */
        record Challenge(String text) implements Step {}

        /** The login is over. */
        record Done(LoginOutcome outcome) implements Step {}

        /** The response is not valid for this mechanism. */
        record Malformed(String reason) implements Step {}

        /** The client wants to act as another user than it proves to be, which nobody may. */
        record OtherUser() implements Step {}
    }
}
