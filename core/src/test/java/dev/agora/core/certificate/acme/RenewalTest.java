package dev.agora.core.certificate.acme;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.acme.AcmeState.Issued;
import dev.agora.core.certificate.acme.Renewal.Decision;
import dev.agora.core.certificate.acme.Suggestion.Window;
import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a certificate is ordered. */
class RenewalTest {
    private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);
    private static final String HERE = "https://acme.example/directory";

    private final Renewal renewal = new Renewal(List.of("mail.example.org", "example.org"), HERE);
    private final KeyedChain fitting = chain("example.org", "mail.example.org");

    @Test
    void ordersWhenNoCertificateServesAllNames() {
        assertThat(renewal.present(List.of(signed("mail.example.org")), AcmeState.NONE))
                .isEmpty();
        assertThat(renewal.decide(Optional.empty(), AcmeState.NONE, 0, NOW)).isInstanceOf(Decision.Order.class);
    }

    @Test
    void leavesACertificateThatSomebodyBroughtUntilTwoThirdsOfItsLifeAreOver() {
        Optional<KeyedChain> present = renewal.present(
                List.of(signed("other.example.com"), signed("*.example.org", "example.org")), AcmeState.NONE);
        Instant due = Suggestion.afterTwoThirds(present.orElseThrow());

        assertThat(Duration.between(fitting.begins(), Suggestion.afterTwoThirds(fitting)))
                .isEqualTo(Duration.ofDays(397).dividedBy(3).multipliedBy(2));
        assertThat(renewal.decide(present, AcmeState.NONE, 0, due.minusMillis(1)))
                .isInstanceOf(Decision.Rest.class);
        assertThat(renewal.decide(present, AcmeState.NONE, 0, due)).isInstanceOf(Decision.Order.class);
    }

    @Test
    void renewsAtATimeOfTheWindowThatTheServerSuggestsAndChoosesOnceForEach() {
        Window window = new Window(NOW.plus(DAY), NOW.plus(DAY.multipliedBy(3)));
        Suggestion told = Suggestion.first(fitting, NOW).updated(Optional.of(window), NOW.plus(DAY), fitting, 0.5);
        AcmeState state = issued(HERE, told);

        assertThat(told.renew()).isEqualTo(NOW.plus(DAY.multipliedBy(2)));
        assertThat(told.updated(Optional.of(window), NOW, fitting, 0.1).renew()).isEqualTo(told.renew());
        assertThat(renewal.decide(Optional.of(fitting), state, 0, told.renew().minusMillis(1)))
                .isInstanceOf(Decision.Rest.class);
        assertThat(renewal.decide(Optional.of(fitting), state, 0, told.renew())).isInstanceOf(Decision.Order.class);

        Window revoked = new Window(NOW.minus(DAY), NOW.minus(DAY));
        Suggestion now = told.updated(Optional.of(revoked), NOW, fitting, 0.5);
        assertThat(renewal.decide(Optional.of(fitting), issued(HERE, now), 0, NOW))
                .isInstanceOf(Decision.Order.class);
    }

    @Test
    void ordersAnewAtAnotherServerAndWhenSomebodyWishesIt() {
        Suggestion later = Suggestion.first(fitting, NOW);

        assertThat(renewal.decide(Optional.of(fitting), issued(HERE, later), 0, NOW))
                .isInstanceOf(Decision.Rest.class);
        assertThat(renewal.decide(Optional.of(fitting), issued("https://staging.example/", later), 0, NOW))
                .isInstanceOf(Decision.Order.class);
        assertThat(renewal.decide(Optional.of(fitting), issued(HERE, later), 1, NOW))
                .isInstanceOf(Decision.Order.class);
    }

    @Test
    void waitsAfterFailuresFromAnHourToADayUnlessSomebodyWishesOne() {
        Optional<Setback> setback = Optional.empty();
        for (int hours : List.of(1, 2, 4, 8, 16, 24, 24)) {
            setback = Optional.of(Setback.after(setback, NOW, "no", Optional.empty(), Optional.empty(), 0.5));
            assertThat(setback.get().next()).isEqualTo(NOW.plus(Duration.ofHours(hours)));
        }
        AcmeState state = AcmeState.NONE.failed(setback.get(), 3);

        assertThat(setback.get().count()).isEqualTo(7);
        assertThat(renewal.decide(Optional.empty(), state, 3, NOW.plus(DAY).minusMillis(1)))
                .isInstanceOf(Decision.Rest.class);
        assertThat(renewal.decide(Optional.empty(), state, 3, NOW.plus(DAY))).isInstanceOf(Decision.Order.class);
        assertThat(renewal.decide(Optional.empty(), state, 4, NOW)).isInstanceOf(Decision.Order.class);
    }

    @ParameterizedTest
    @CsvSource({"240, 24", "16, 4", "2, 1", "-2, 1", "-16, 4", "-240, 24"})
    void triesMoreOftenAroundTheExpiry(int hoursLeft, int pause) {
        Optional<Setback> many = Optional.of(new Setback(9, NOW, NOW, "no"));
        Optional<Instant> expiry = Optional.of(NOW.plus(Duration.ofHours(hoursLeft)));

        assertThat(Setback.after(many, NOW, "no", Optional.empty(), expiry, 0.5).next())
                .isEqualTo(NOW.plus(Duration.ofHours(pause)));
    }

    @Test
    void ignoresAFailureOfWhenClocksWereYearsAhead() {
        Setback setback = Setback.after(
                Optional.empty(), NOW.plus(DAY.multipliedBy(3650)), "no", Optional.empty(), Optional.empty(), 0);

        assertThat(renewal.decide(Optional.empty(), AcmeState.NONE.failed(setback, 0), 0, NOW))
                .isInstanceOf(Decision.Order.class);
    }

    @Test
    void repeatsAFailedOrderAlsoWhileTheCertificateIsYoung() {
        Setback setback = Setback.after(Optional.empty(), NOW, "no", Optional.empty(), Optional.empty(), 0.5);
        AcmeState state = issued(HERE, Suggestion.first(fitting, NOW)).failed(setback, 1);

        assertThat(renewal.decide(Optional.of(fitting), state, 1, setback.next()))
                .isInstanceOf(Decision.Order.class);
    }

    @Test
    void waitsAlsoWhenTheServerAsksForAMonth() {
        Setback setback = Setback.after(
                Optional.empty(), NOW, "busy", Optional.of(NOW.plus(DAY.multipliedBy(30))), Optional.empty(), 0);

        assertThat(setback.holds(NOW.plusSeconds(1))).isTrue();
    }

    @Test
    void waitsForAsLongAsTheServerWantsAndNeverComesAtTheSameMomentAsOthers() {
        Instant nextWeek = NOW.plus(DAY.multipliedBy(7));

        assertThat(Setback.after(Optional.empty(), NOW, "busy", Optional.of(nextWeek), Optional.empty(), 0)
                        .next())
                .isEqualTo(nextWeek);
        assertThat(Setback.after(Optional.empty(), NOW, "no", Optional.empty(), Optional.empty(), 0)
                        .next())
                .isEqualTo(NOW.plus(Duration.ofMinutes(54)));
        assertThat(Setback.after(Optional.empty(), NOW, "no", Optional.of(NOW), Optional.empty(), 1)
                        .next())
                .isEqualTo(NOW.plus(Duration.ofMinutes(66)));
    }

    @Test
    void takesASelfSignedCertificateForAStopgap() {
        assertThat(renewal.present(List.of(fitting), AcmeState.NONE)).isEmpty();
    }

    @Test
    void renewsInTimeWhatWasOrderedWhileTheClockWasYearsAhead() {
        Instant wrong = fitting.ends().plus(DAY.multipliedBy(365));
        AcmeState state = issued(HERE, Suggestion.first(fitting, wrong));

        assertThat(renewal.decide(Optional.of(fitting), state, 0, wrong)).isInstanceOf(Decision.Rest.class);
        assertThat(renewal.decide(Optional.of(fitting), state, 0, Suggestion.afterTwoThirds(fitting)))
                .isInstanceOf(Decision.Order.class);
    }

    private AcmeState issued(String directory, Suggestion suggestion) {
        return AcmeState.NONE.succeeded(new Issued(directory, fitting.fingerprint(), suggestion), 0);
    }

    private static KeyedChain chain(String... names) {
        TlsMaterial made = SelfSigned.certificate(List.of(names), () -> NOW, RandomSource.seeded(1));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }

    private static KeyedChain signed(String... names) {
        KeyRing ring = KeyRing.of(TestKeys.named("the key of an authority of tests"));
        TlsMaterial made = new ClusterAuthority(ring, RandomSource.seeded(1)).issue(new NodeId(1), List.of(names));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
