package dev.agora.coordinator.nats;

import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.support.ClientTls;
import io.nats.client.Options;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The credentials with which this node logs in.
 *
 * @param shown what an operator calls it in a message; no secret
 * @param told puts it into the client's options
 */
record Login(String shown, Consumer<Options.Builder> told) {
    static Login of(CoordinatorSettings settings) {
        Optional<String> credentials = settings.given("credentials");
        String secret = settings.text("authSecret").orElse("");
        String user = settings.text("authUsername").orElse("");
        if (credentials.isPresent()) {
            UserCredentials handler = UserCredentials.parse(ClientTls.pem("credentials", credentials.get(), true));
            String until = handler.end().map(end -> ", valid until " + end).orElse("");
            return new Login(
                    "the credentials *** (user JWT and NKey" + until + ")", options -> options.authHandler(handler));
        }
        if (!user.isBlank()) {
            return new Login(
                    "user '" + user + "' and authSecret ***",
                    options -> options.userInfo(user.toCharArray(), secret.toCharArray()));
        }
        return secret.isBlank()
                ? new Login("no login (set authUsername and authSecret, or credentials)", _ -> {})
                : new Login("the token *** of authSecret", options -> options.token(secret.toCharArray()));
    }
}
