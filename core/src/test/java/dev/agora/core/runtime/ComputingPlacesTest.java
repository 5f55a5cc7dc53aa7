package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Who gets one of two places. */
class ComputingPlacesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ComputingPlaces places = new ComputingPlaces(2, nanos::get);

    /** Seen in the attack "snippets" by four accounts: the heap was full. */
    @Test
    void allAccountsTogetherHaveNoMoreThanThePlaces() {
        Occupant ann = occupy("ann");
        Occupant bob = occupy("bob");
        Occupant eve = occupy("eve");
        assertThat(bob.hasPlace()).isTrue();
        assertThat(eve.hasPlace()).isFalse();

        ann.leave();

        assertThat(eve.hasPlace()).isTrue();
    }

    @Test
    void oneAccountLeavesAPlace() {
        var _ = occupy("eve");

        assertThat(occupy("eve").hasPlace()).isFalse();
        assertThat(occupy("ann").hasPlace()).isTrue();
    }

    /** Seen in the attack "accents-search" by four accounts: a delivery got no processor for 20 s. */
    @Test
    void heavyAccountsTogetherLeaveAPlace() {
        compute("eve", Duration.ofSeconds(1));
        compute("mallory", Duration.ofSeconds(1));
        compute("ann", Duration.ofMillis(40));

        assertThat(occupy("eve").hasPlace()).isTrue();
        assertThat(occupy("mallory").hasPlace()).isFalse();
        assertThat(occupy("ann").hasPlace()).isTrue();
    }

    @Test
    void manyShortComputationsMakeAnAccountHeavyToo() {
        compute("eve", Duration.ofSeconds(1));
        for (int time = 0; time < 100; time++) {
            compute("mallory", Duration.ofMillis(1));
        }
        var _ = occupy("eve");

        assertThat(occupy("mallory").hasPlace()).isFalse();
    }

    @Test
    void anAccountIsLightAgainWithinAMinute() {
        compute("ann", Duration.ofSeconds(30));
        compute("eve", Duration.ofSeconds(59));
        var _ = occupy("eve");

        assertThat(occupy("ann").hasPlace()).isTrue();
    }

    @Test
    void whoHasComputedLessComesFirst() {
        compute("eve", Duration.ofSeconds(2));
        compute("mallory", Duration.ofSeconds(2));
        compute("ann", Duration.ofMillis(200));
        Occupant eve = occupy("eve");
        Occupant mallory = occupy("mallory");
        Occupant ann = occupy("ann");

        eve.leave();

        assertThat(ann.hasPlace()).isTrue();
        assertThat(mallory.hasPlace()).isFalse();
    }

    @Test
    void aFailureGivesThePlaceBack() {
        assertThatIllegalStateException()
                .isThrownBy(() -> places.run("ann", () -> {
                    throw new IllegalStateException();
                }));

        assertThat(occupy("ann").hasPlace()).isTrue();
    }

    private void compute(String account, Duration time) {
        var _ = places.run(account, () -> nanos.addAndGet(time.toNanos()));
    }

    private Occupant occupy(String account) {
        return new Occupant(stay -> places.run(account, () -> {
            stay.run();
            return true;
        }));
    }
}
