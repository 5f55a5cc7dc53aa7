package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.event.ClusterEvent.CredentialRevoked;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.node.metrics.LoginCounts;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.AddressPolicy;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.AppPasswords;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.security.SecurityNode;
import dev.agora.core.session.Sessions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ways around the count of failed logins. */
final class GuessingTest {
    private static final String ANN = "ann@example.org";
    private static final InetAddress HOME = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress STRANGER = InetAddress.ofLiteral("198.51.100.1");

    private SingleNodeMail node;
    private SecurityNode security;
    private Authenticator logins;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.addAccount(ANN, "her own");
        Duration day = Duration.ofDays(1);
        security = new SecurityNode(
                1,
                folder,
                new AddressPolicy(3, 3, day, day, AddressRanges.none(), AddressRanges.none()),
                new CopyOnWriteArrayList<>());
        logins = new GuardedAuthenticator(node.logins, Optional.empty(), security.blocking, new LoginCounts());
    }

    @AfterEach
    void stop() {
        security.close();
        node.close();
    }

    @Test
    void forgivesNoGuessToWhoHasAnAppPassword() {
        var made = (WriteResult.Done<String>)
                new AppPasswords(node.store, node.writer, Sources.system()).add(ANN, "phone");

        for (int guess = 0; guess < 3; guess++) {
            assertThat(logins.verify(ANN, made.value(), STRANGER)).isInstanceOf(LoginOutcome.Accepted.class);
            assertThat(logins.verify(ANN, "guess " + guess, STRANGER)).isInstanceOf(LoginOutcome.Denied.class);
        }

        await().until(() -> !security.blocking.mayConnect(STRANGER));
    }

    @Test
    void confirmsNoGuessOfWhoHasAnAppPasswordWhileCutOff() {
        var made = (WriteResult.Done<String>)
                new AppPasswords(node.store, node.writer, Sources.system()).add(ANN, "phone");
        assertThat(logins.verify(ANN, "her own", HOME)).isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(logins.verify(ANN, made.value(), STRANGER)).isInstanceOf(LoginOutcome.Accepted.class);
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");

        assertThat(logins.verify(ANN, "a guess", STRANGER)).isInstanceOf(LoginOutcome.Unavailable.class);

        assertThat(logins.verify(ANN, "her own", STRANGER)).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(logins.verify(ANN, made.value(), STRANGER)).isInstanceOf(LoginOutcome.Accepted.class);
    }

    @Test
    void confirmsNoSecondGuessWhileTheNodeIsCutOff() {
        assertThat(logins.verify(ANN, "her own", HOME)).isInstanceOf(LoginOutcome.Accepted.class);
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");

        assertThat(logins.verify(ANN, "a guess", STRANGER)).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(logins.verify(ANN, "her own", STRANGER)).isInstanceOf(LoginOutcome.Unavailable.class);

        assertThat(logins.verify(ANN, "a typo", HOME)).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(logins.verify(ANN, "her own", HOME)).isInstanceOf(LoginOutcome.Accepted.class);
    }

    @Test
    void takesNoTokenAfterARevocationThatItCannotConfirm() {
        var login = (LoginOutcome.Accepted) logins.verify(ANN, "her own", HOME);
        Sessions sessions = new Sessions(node.notifier);
        var session = sessions.open(new Sessions.Who("jmap", login.account(), login.credential()));
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");

        try (Revocations revocations = new Revocations(node.logins, sessions, Ticker.system(), () -> false)) {
            revocations.told(new CredentialRevoked(login.account()));
            await().atMost(Duration.ofMinutes(1)).until(() -> session.ended().isPresent());
        }

        assertThat(logins.recognize(login.account(), login.credential())).isInstanceOf(LoginOutcome.Unavailable.class);
    }

    @Test
    void knowsAPlaceWhoseLoginWasAnsweredFromMemory() {
        InetAddress office = InetAddress.ofLiteral("192.0.2.2");
        assertThat(logins.verify(ANN, "her own", HOME)).isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(logins.verify(ANN, "her own", office)).isInstanceOf(LoginOutcome.Accepted.class);
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");
        assertThat(logins.verify("bob@example.org", "his own", office)).isInstanceOf(LoginOutcome.Unavailable.class);

        assertThat(logins.verify(ANN, "her own", office)).isInstanceOf(LoginOutcome.Accepted.class);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 3", "198.51.100.1, 32"})
    void answersNoGuessFromMemoryWhileOthersWait(String address, int guesses) {
        AtomicInteger compared = new AtomicInteger();
        Semaphore goOn = new Semaphore(1);
        // Each login that memory does not answer asks this before it is hashed.
        BooleanSupplier isImportDue = () -> {
            compared.incrementAndGet();
            goOn.acquireUninterruptibly();
            return false;
        };
        var held = new PasswordLogins(
                node.store, node.writer, RandomSource.secure(), PasswordLogins.Policy.STANDARD, isImportDue);
        assertThat(held.verify(ANN, "her own", HOME)).isInstanceOf(LoginOutcome.Accepted.class);
        InetAddress guesser = InetAddress.ofLiteral(address);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                IntStream.range(0, guesses)
                        .forEach(guess -> threads.execute(() -> held.verify(ANN, "guess " + guess, guesser)));
                await().atMost(Duration.ofMinutes(1)).until(() -> compared.get() == 1 + guesses);
                threads.execute(() -> held.verify(ANN, "her own", guesser));

                await().atMost(Duration.ofMinutes(1)).until(() -> compared.get() == 2 + guesses);
            } finally {
                held.stop();
                goOn.release(guesses + 1);
            }
        }
    }
}
