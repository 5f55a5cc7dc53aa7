package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.security.HashingGate.Standing;
import org.junit.jupiter.api.Test;

/** Who goes first when passwords are hashed. */
class LoginHistoryTest {
    private static final AddressRange OFFICE = AddressRange.parse("192.0.2.1");

    private final LoginHistory history = new LoginHistory();

    @Test
    void endsThePrecedenceOfAUserWhoKeepsGuessing() {
        history.accepted(OFFICE, "ann");
        history.accepted(OFFICE, "bob");
        history.denied(OFFICE, "ann");
        history.denied(OFFICE, "ann");
        assertThat(history.standing(OFFICE, "ann")).isEqualTo(Standing.FAMILIAR);

        history.denied(OFFICE, "Ann");

        assertThat(history.standing(OFFICE, "ann")).isEqualTo(Standing.FAILED);
        assertThat(history.standing(OFFICE, "bob")).isEqualTo(Standing.FAMILIAR);
    }

    @Test
    void takesNoSlowElectionForAFailure() {
        history.unanswered(OFFICE);

        assertThat(history.standing(OFFICE, "ann")).isEqualTo(Standing.NEW);
        assertThat(history.mayGuess(OFFICE, "ann")).isTrue();
    }
}
