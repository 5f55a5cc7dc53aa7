package dev.agora.core.wire.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.security.ScramLogins;
import dev.agora.core.security.StoredScram;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.sasl.Mechanism.Step;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exchange of RFC 7677 §3 over a store on disk, and what may go wrong in it. */
final class ScramMechanismTest {
    private static final String PENCIL = "argon SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$"
            + "WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=";
    private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String NONCE = "rOprNGfwEbeRWgbNEkqO" + SERVER_NONCE;
    private static final String FIRST = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
    private static final String LAST = "c=biws,r=" + NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";
    private static final Step DENIED = new Step.Done(new LoginOutcome.Denied());

    @TempDir
    private Path folder = Path.of("");

    private SingleNodeMail node;
    private ScramLogins logins;
    private Mechanism scram;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(folder);
        node.write(new Command.CreateAccount("user", PENCIL));
        logins = new StoredScram(node.logins, () -> TestKeys.named("of SCRAM's tests"));
        scram = new ScramMechanism(logins, Optional.empty(), SERVER_NONCE);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void acceptsTheExampleOfTheRfc() {
        assertThat(scram.respond(FIRST))
                .isEqualTo(new Step.Challenge("r=" + NONCE + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096"));
        assertThat(scram.respond(LAST)).isEqualTo(new Step.Challenge("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="));
        assertThat(scram.respond("")).isEqualTo(new Step.Done(node.logins.vouch("user")));
    }

    @Test
    void deniesAWrongProof() {
        scram.respond(FIRST);

        assertThat(scram.respond(LAST.replace("p=dHz", "p=eHz"))).isEqualTo(DENIED);
    }

    @Test
    void deniesAnAccountThatWasDisabledMeanwhile() {
        scram.respond(FIRST);
        node.write(new Command.SetEnabled("user", false));

        assertThat(scram.respond(LAST)).isEqualTo(DENIED);
    }

    @Test
    void takesNoProofOfAnotherExchange() {
        Mechanism other = new ScramMechanism(logins, Optional.empty(), "another");
        other.respond(FIRST);

        assertThat(other.respond(LAST)).isInstanceOf(Step.Malformed.class);
    }

    @Test
    void callsNoPasswordWrongWhileCutOff() {
        scram.respond(FIRST);
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no leader");

        assertThat(scram.respond(LAST)).isEqualTo(new Step.Done(new LoginOutcome.Unavailable("no leader")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"iğde@xn--bcher-kva.example", "ig\u0306de@bu\u0308cher.example", "İğde@bücher.example"})
    void givesAllSpellingsOneSaltWithAndWithoutAnAccount(String name) {
        ScramLogins.Salting invented = logins.salting("iğde@bücher.example");
        assertThat(logins.salting(name)).isEqualTo(invented);

        node.write(new Command.CreateAccount("iğde@bücher.example", PENCIL));

        assertThat(logins.salting(name)).isEqualTo(logins.salting("user")).isNotEqualTo(invented);
    }

    @Test
    void answersForANameWithoutAccountAsForAnyOther() {
        PasswordLogins.Policy keeping = new PasswordLogins.Policy(() -> false, true);
        PasswordLogins passwords =
                new PasswordLogins(node.store, node.writer, RandomSource.secure(), keeping, () -> false);
        new ReplicatedAccounts(node.store, node.writer, passwords).add("ada@example.org", "pencil");
        ScramLogins.Salting real = logins.salting("ada@example.org");

        ScramLogins.Salting invented = logins.salting("nobody");

        assertThat(passwords.verify("ada@example.org", "pencil")).isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(invented).isEqualTo(logins.salting("NOBODY")).isNotEqualTo(logins.salting("anybody"));
        assertThat(invented.rounds()).isEqualTo(real.rounds());
        assertThat(invented.salt()).hasSameSizeAs(real.salt());
        scram.respond(FIRST.replace("user", "nobody"));
        assertThat(scram.respond(LAST)).isEqualTo(DENIED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "p=tls-unique,,n=user,r=x", "n,,m=more,n=user,r=x", "n,,n=user,r=", "n,,r=x,n=user"})
    void refusesAFirstMessageThatItCannotServe(String first) {
        assertThat(scram.respond(first)).isInstanceOf(Step.Malformed.class);
    }

    @Test
    void letsNobodyActAsAnotherUser() {
        assertThat(scram.respond("n,a=admin,n=user,r=x")).isEqualTo(new Step.OtherUser());
    }
}
