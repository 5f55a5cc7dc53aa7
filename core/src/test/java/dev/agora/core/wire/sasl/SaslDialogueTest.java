package dev.agora.core.wire.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.security.Authenticator;
import dev.agora.core.wire.net.LocalSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Postfix says, and hears. */
class SaslDialogueTest {
    private final List<InetAddress> failed = new ArrayList<>();
    private boolean isRevoked;
    private final SaslDialogue dialogue = new SaslDialogue(
            new Accounts(), peer -> !peer.getHostAddress().equals("203.0.113.9"), RandomSource.secure());

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "|ada|right, OK user=ada@example.org",
        "ada|ada|right, OK user=ada@example.org",
        "bob|ada|right, FAIL reason=one user cannot log in as another",
        "|ada|wrong, FAIL reason=wrong name or password",
        "ada right, FAIL reason=the response is none of PLAIN",
    })
    void plainSaysAllAtOnce(String response, String answer) {
        String line =
                "AUTH\t7\tPLAIN\tservice=smtp\tnologin\trip=192.0.2.1\tresp=" + base64(response.replace('|', '\0'));

        assertThat(dialogue.answer(line).map(said -> said.replace("\t7\t", " ").replace('\t', ' ')))
                .contains(answer);
    }

    @Test
    void plainMayWaitToBeAskedAndLoginAlwaysDoes() {
        assertThat(dialogue.answer("VERSION\t1\t1")).isEmpty();
        assertThat(dialogue.answer("AUTH\t1\tPLAIN\tservice=smtp")).contains("CONT\t1\t");
        assertThat(dialogue.answer("CONT\t1\t" + base64("\0ada\0right"))).contains("OK\t1\tuser=ada@example.org");
        assertThat(dialogue.answer("AUTH\t2\tLOGIN\tservice=smtp")).contains("CONT\t2\t" + base64("Username:"));
        assertThat(dialogue.answer("CONT\t2\t" + base64("ada"))).contains("CONT\t2\t" + base64("Password:"));
        assertThat(dialogue.answer("CONT\t2\t" + base64("right"))).contains("OK\t2\tuser=ada@example.org");
        assertThat(dialogue.answer("CONT\t2\t" + base64("right"))).contains("FAIL\t2\treason=no such login is open");
    }

    /** Exim sends the field even when its client has sent no initial response. */
    @Test
    void asksForTheResponseWhenItsFieldIsEmpty() {
        assertThat(dialogue.answer("AUTH\t1\tPLAIN\tservice=smtp\tnologin\tresp="))
                .contains("CONT\t1\t");
        assertThat(dialogue.answer("AUTH\t2\tLOGIN\tservice=smtp\tnologin\tresp="))
                .contains("CONT\t2\t" + base64("Username:"));
    }

    @Test
    void aFailureIsHeldAgainstTheClientAndABlockedOneIsNotHeard() throws Exception {
        String wrong = "\tresp=" + base64("\0ada\0wrong");
        assertThat(dialogue.answer("AUTH\t1\tPLAIN\trip=2001:db8::1" + wrong)).isPresent();
        assertThat(dialogue.answer("AUTH\t2\tPLAIN\trip=203.0.113.9" + wrong))
                .contains("FAIL\t2\treason=the address is blocked");

        assertThat(failed).containsExactly(InetAddress.ofLiteral("2001:db8::1"));
    }

    @ParameterizedTest
    @CsvSource({
        "AUTH|1|SCRAM-SHA-256, 'FAIL|1|reason=the mechanisms are PLAIN, LOGIN'",
        "AUTH|1|PLAIN|rip=example.org, FAIL|1|reason=rip is no address",
        "AUTH|1|PLAIN|resp=%, FAIL|1|reason=the response is not in Base64",
        "AUTH, 'FAIL||reason=the mechanisms are PLAIN, LOGIN'",
    })
    void whatIsMalformedFailsWithItsReason(String line, String answer) {
        assertThat(dialogue.answer(line.replace('|', '\t'))).contains(answer.replace('|', '\t'));
    }

    /** Knows ada; the store of late does not answer. */
    private final class Accounts implements Authenticator {
        @Override
        public LoginOutcome verify(String name, String password) {
            if (name.equals("late")) {
                return new LoginOutcome.Unavailable("try again\tlater");
            }
            return name.equals("ada") && password.equals("right")
                    ? new LoginOutcome.Accepted(new AccountId(1), "ada@example.org", "credential")
                    : new LoginOutcome.Denied();
        }

        @Override
        public LoginOutcome verify(String name, String password, InetAddress peer) {
            LoginOutcome outcome = verify(name, password);
            if (outcome instanceof LoginOutcome.Denied) {
                failed.add(peer);
            }
            return outcome;
        }

        @Override
        public boolean isCurrent(AccountId account, String credential) {
            return !isRevoked;
        }
    }

    /** Postfix does not tell when its client leaves within a login, and keeps its connection for the next clients. */
    @Test
    void forgetsTheOldestLoginThatWasLeftOpen() {
        for (int id = 1; id <= 65; id++) {
            assertThat(dialogue.answer("AUTH\t" + id + "\tPLAIN\tservice=smtp")).contains("CONT\t" + id + "\t");
        }

        String right = base64("\0ada\0right");
        assertThat(dialogue.answer("CONT\t65\t" + right)).contains("OK\t65\tuser=ada@example.org");
        assertThat(dialogue.answer("CONT\t1\t" + right)).contains("FAIL\t1\treason=no such login is open");
    }

    @Test
    void givesNoVerdictToAClientThatWasBlockedWhileItsGuessWaited() {
        AtomicBoolean isAdmitted = new AtomicBoolean(true);
        SaslDialogue blocking =
                new SaslDialogue(new Accounts(), _ -> isAdmitted.getAndSet(false), RandomSource.secure());

        assertThat(blocking.answer("AUTH\t1\tPLAIN\trip=192.0.2.1\tresp=" + base64("\0ada\0right")))
                .contains("FAIL\t1\treason=the address is blocked");
    }

    @Test
    void refusesAPasswordThatWasRevokedAfterItWasVerified() {
        isRevoked = true;

        assertThat(dialogue.answer("AUTH\t1\tPLAIN\tresp=" + base64("\0ada\0right")))
                .contains("FAIL\t1\treason=wrong name or password");
    }

    @Test
    void closesWithoutAVerdictWhenItCannotKnow(@TempDir Path folder) throws IOException {
        Path place = folder.resolve("sasl");
        try (SaslServer _ = new SaslServer(place, new Accounts(), _ -> true, RandomSource.secure());
                SocketChannel mta = SocketChannel.open(UnixDomainSocketAddress.of(place))) {
            LocalSocket.write(mta, "AUTH\t1\tPLAIN\tresp=" + base64("\0late\0right") + "\nAUTH\t2\tLOGIN\n");
            mta.shutdownOutput();

            assertThat(Channels.newInputStream(mta))
                    .asString(StandardCharsets.UTF_8)
                    .endsWith("DONE\n");
        }
    }
}
