package dev.agora.core.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which of a file's certificate and the stored ones is the better one. */
class CertificateRankTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final KeyedChain OLD = selfSigned(1, 60, List.of("mail.example.org"));
    private static final KeyedChain NEW = selfSigned(2, 1, List.of("mail.example.org"));
    private static final KeyedChain OTHER = selfSigned(3, 5, List.of("other.example.com"));

    @Test
    void prefersAnAuthorityToANewerSelfSignedFile() {
        KeyedChain trusted = TestChain.trusted("mail.example.org");
        KeyedChain file = selfSigned(4, 0, trusted.names());

        assertThat(file.begins()).isAfter(trusted.begins());
        assertThat(CertificateRank.isNews(file, List.of(trusted), NOW)).isFalse();
        assertThat(CertificateRank.beside(file, List.of(trusted), NOW)).containsExactly(trusted);
    }

    @Test
    void putsASelfSignedOneLastOnceAnAuthorityHasSignedOneOfItsNames() {
        KeyedChain trusted = TestChain.trusted("mail.example.org");
        KeyedChain placeholder = selfSigned(8, 90, List.of("mail.example.org", "placeholder.example"));

        assertThat(CertificateRank.placeholdersLast(List.of(placeholder, trusted)))
                .containsExactly(trusted, placeholder);
        assertThat(CertificateRank.placeholdersLast(List.of(OTHER, trusted))).containsExactly(OTHER, trusted);
    }

    @Test
    void dropsAnExpiredFileWithAWildcard() {
        KeyedChain expired = selfSigned(9, 500, List.of("*.example.org"));

        assertThat(CertificateRank.beside(expired, List.of(NEW), NOW)).containsExactly(NEW);
    }

    @Test
    void letsExactlyOneWinOfTwoIssuedAtOnce() {
        KeyedChain twin = selfSigned(5, 1, NEW.names());

        assertThat(CertificateRank.isNews(twin, List.of(NEW), NOW))
                .isNotEqualTo(CertificateRank.isNews(NEW, List.of(twin), NOW));
        assertThat(CertificateRank.best(List.of(twin, NEW)))
                .hasSize(1)
                .isEqualTo(CertificateRank.best(List.of(NEW, twin)));
    }

    @Test
    void keepsTheBestOfThoseStoredForTheSameNames() {
        assertThat(CertificateRank.best(List.of(OLD, OTHER, NEW))).containsExactly(OTHER, NEW);
    }

    @Test
    void showsTheFileOrItsSuccessorFirst() {
        assertThat(CertificateRank.beside(NEW, List.of(OTHER, OLD), NOW)).containsExactly(NEW, OTHER);
        assertThat(CertificateRank.beside(OLD, List.of(OTHER, NEW), NOW)).containsExactly(NEW, OTHER);
    }

    @Test
    void showsWhicheverIsValidNow() {
        KeyedChain early = selfSigned(6, -9, NEW.names());

        assertThat(CertificateRank.beside(OLD, List.of(early), NOW)).containsExactly(OLD);
        assertThat(CertificateRank.beside(early, List.of(OLD), NOW)).containsExactly(OLD);
    }

    @Test
    void dropsAnExpiredFileThatHasARetiredNameToo() {
        KeyedChain expired = selfSigned(7, 500, List.of("mail.example.org", "mail.old.example"));

        assertThat(CertificateRank.beside(expired, List.of(OTHER, NEW), NOW)).containsExactly(NEW, OTHER);
    }

    @Test
    void showsTheStoredIssuersThatAFileLacks() throws Exception {
        TestChain made = TestChain.of("EC", NOW);
        KeyedChain whole = KeyedChain.of(made.own() + made.middle(), made.key());

        assertThat(CertificateRank.beside(KeyedChain.of(made.own(), made.key()), List.of(whole), NOW))
                .containsExactly(whole);
    }

    private static KeyedChain selfSigned(int seed, int daysAgo, List<String> names) {
        TlsMaterial made =
                SelfSigned.certificate(names, () -> NOW.minus(Duration.ofDays(daysAgo)), RandomSource.seeded(seed));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
