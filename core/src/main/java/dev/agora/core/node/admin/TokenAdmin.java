package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.admin.web.SignIn;
import dev.agora.core.model.LinearText;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.security.Requester;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The administration's methods that make tokens and sign-in links. Safe for all threads; may wait for the other nodes.
 *
 * @param webUrl where the web interface is, once it listens
 */
public record TokenAdmin(
        ReplicatedAccounts accounts, AccessTokens tokens, SignIn signIn, Supplier<Optional<String>> webUrl) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final Duration LONGEST_TOKEN = Duration.ofDays(3650);

    /** How long a token is good. */
    public static Duration validity(JsonNode arguments) throws AdminException {
        return Duration.ofDays(AdminHandler.number(arguments, "days", 1, LONGEST_TOKEN.toDays())
                .orElseThrow(() ->
                        new AdminException("a token is good for 1 to " + LONGEST_TOKEN.toDays() + " whole days")));
    }

    JsonNode token(JsonNode arguments) throws AdminException {
        Duration validity = validity(arguments);
        String address = AdminWrites.found(accounts.find(AdminHandler.required(arguments, "address")))
                .address();
        boolean isForAdministration = arguments.path("admin").asBoolean();
        LoginOutcome.Accepted user = isForAdministration ? vouchWithRole(address) : vouch(address);
        requireUnchangedRequester();
        Use use = isForAdministration ? Use.ADMINISTRATION : Use.PROGRAM;
        return JSON.textNode(tokens.issue(user.account(), user.credential(), use, validity));
    }

    /** A token is not in the log. Without this, whoever asks while her password is changed would get one that lasts as long as the new password. */
    private void requireUnchangedRequester() throws AdminException {
        Optional<Requester> asking = Requester.present();
        if (asking.isPresent() && !accounts.isUnchanged(asking.get())) {
            throw StateCheck.mismatch(
                    "somebody else has changed the account " + asking.get().address() + " meanwhile");
        }
    }

    /**
     * A link that signs in to the web interface once: the account that is named, else the first administrator. It is needed most when the cluster is out of
     * reach, so this replica's rows are enough then. Whoever may use the socket can read all of them anyway.
     */
    JsonNode link(JsonNode arguments) throws AdminException {
        String url = webUrl.get()
                .orElseThrow(
                        () -> new AdminException("this node has no web interface: the port of admin.port was taken when"
                                + " it started; set admin.port to a free one, or ask another node"));
        var _ = accounts.catchUp();
        String named = arguments.path("address").asText("");
        String address = named.isEmpty()
                ? new AccountList(accounts)
                        .firstAdministrator()
                        .orElseThrow(() -> new AdminException("no account is an administrator yet:"
                                + " make one with 'agora account role ADDRESS admin'"))
                : named;
        LoginOutcome.Accepted user = vouchWithRole(address);
        if (!user.name().equals(LinearText.lower(address))) {
            throw new AdminException(address + " is an alias of " + user.name()
                    + ", or another spelling of it: name the account itself");
        }
        String token = signIn.link(user.account(), user.credential());
        return JSON.objectNode().put("address", address).put("url", url + "#sign-in=" + token);
    }

    private LoginOutcome.Accepted vouchWithRole(String address) throws AdminException {
        LoginOutcome.Accepted user = vouch(address);
        if (accounts.role(user.account()) == AdminRole.NONE) {
            throw new AdminException(address + " is a mail account without a role: 'agora account role " + address
                    + " admin' gives it one");
        }
        return user;
    }

    private LoginOutcome.Accepted vouch(String address) throws AdminException {
        return switch (accounts.logins().vouch(address)) {
            case LoginOutcome.Accepted accepted -> accepted;
            case LoginOutcome.Denied _ ->
                throw new AdminException("there is no account " + address
                        + " that may log in; 'agora account list' shows all, and which are disabled");
            case LoginOutcome.Unavailable(String reason) -> throw new AdminException(reason);
        };
    }
}
