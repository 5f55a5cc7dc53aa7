package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.web.SignIn;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.EndedSessions;
import dev.agora.core.security.Requester;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tokens an administrator can make, and what each opens. */
final class TokenAdminTest {
    private static final String ADA = "ada@example.org";

    private SingleNodeMail node;
    private AccessTokens tokens;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.addAccount(ADA, "a good password");
        KeyRing ring = KeyRing.of(TestKeys.named("a key of these tests"));
        tokens =
                new AccessTokens(new SecretSealer(ring, RandomSource.secure()::bytes), node.logins, WallClock.system());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void makesEachTokenForOneUse() throws AdminException {
        node.accounts.edit(ADA).setRole(AdminRole.VIEWER);

        assertThat(uses(issue(false))).containsExactly(Use.PROGRAM);
        assertThat(uses(issue(true))).containsExactly(Use.ADMINISTRATION);
    }

    @Test
    void refusesATokenForTheAdministrationToAMailAccount() {
        assertThatThrownBy(() -> issue(true)).hasMessageContaining("agora account role " + ADA);
    }

    @Test
    void refusesATokenToWhoeverAskedWithTheFormerPassword() throws AdminException {
        Requester thief = node.accounts
                .requester(((LoginOutcome.Accepted) node.logins.vouch(ADA)).account())
                .orElseThrow();
        assertThat(uses(thief.call(() -> issue(false)))).containsExactly(Use.PROGRAM);

        node.accounts.edit(ADA).setPassword("another password");

        assertThatThrownBy(() -> thief.call(() -> issue(false))).hasMessageContaining("has changed the account " + ADA);
    }

    @Test
    void refusesATokenForAnAlias() {
        node.accounts.edit(ADA).setAlias("info@example.org", true);

        assertThatThrownBy(() -> issue("info@example.org", false)).hasMessageContaining("is an alias of " + ADA);
    }

    @Test
    void makesALinkWithoutAMajorityButNotForAnAlias() throws AdminException {
        node.accounts.edit(ADA).setRole(AdminRole.ADMIN);
        node.accounts.edit(ADA).setAlias("info@example.org", true);
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");
        ObjectNode arguments = JsonNodeFactory.instance.objectNode();

        assertThat(admin().link(arguments).path("address").asText()).isEqualTo(ADA);
        assertThatThrownBy(() -> admin().link(arguments.put("address", "info@example.org")))
                .hasMessageContaining("is an alias of " + ADA);
        assertThatThrownBy(() -> issue(true)).hasMessageContaining("cannot confirm");
    }

    private String issue(boolean isForAdministration) throws AdminException {
        return issue(ADA, isForAdministration);
    }

    private TokenAdmin admin() {
        SignIn signIn = new SignIn(
                node.logins,
                tokens,
                new EndedSessions(node.store, node.writer, WallClock.system()),
                node.accounts,
                () -> "test");
        return new TokenAdmin(node.accounts, tokens, signIn, () -> Optional.of("http://localhost/"));
    }

    private String issue(String address, boolean isForAdministration) throws AdminException {
        return admin().token(JsonNodeFactory.instance
                        .objectNode()
                        .put("address", address)
                        .put("days", 1)
                        .put("admin", isForAdministration))
                .asText();
    }

    private Stream<Use> uses(String token) {
        return Stream.of(Use.values()).filter(use -> tokens.verify(token, use) instanceof LoginOutcome.Accepted);
    }
}
