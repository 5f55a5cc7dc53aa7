package dev.agora.core.wire.sasl;

import org.jspecify.annotations.Nullable;

/** LOGIN, which old clients know: the name, then the password (draft-murchison-sasl-login). Confined to its login. */
final class LoginMechanism implements Mechanism {
    /** The name is kept until a stranger sends the password. */
    private static final int LONGEST_NAME = 1024;

    private final Passwords passwords;
    private @Nullable String user;

    LoginMechanism(Passwords passwords) {
        this.passwords = passwords;
    }

    @Override
    public String firstChallenge() {
        return "Username:";
    }

    @Override
    public Step respond(String response) {
        if (user != null) {
            return passwords.verify(user, response);
        }
        if (response.length() > LONGEST_NAME) {
            return new Step.Malformed("a name has at most " + LONGEST_NAME + " characters");
        }
        user = response;
        return new Step.Challenge("Password:");
    }
}
