package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Verifiers as other implementations make them. */
final class ScramVerifierTest {
    private static final ScramLogins.Salting SALTING = new ScramLogins.Salting("W22ZaJ0SNY7soEsUEjb6gQ==", 4096);

    /** The password of RFC 7677 §3. */
    @Test
    void makesTheKeysOfTheExample() {
        assertThat(ScramVerifier.of("pencil", SALTING).text())
                .isEqualTo("SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:"
                        + "wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=");
    }

    /** RFC 4013 §3. */
    @Test
    void normalizesAPasswordAsClientsDo() {
        assertThat(ScramVerifier.of("\u2168", SALTING).text())
                .isEqualTo(ScramVerifier.of("IX", SALTING).text());
    }
}
