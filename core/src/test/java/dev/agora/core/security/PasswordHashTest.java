package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** Hashes that follow each other on one thread. */
class PasswordHashTest {
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final String hash = PasswordHash.of("right", new byte[PasswordHash.SALT_BYTES]);

    @Test
    void carriesNothingFromOneHashToTheNext() {
        assertThat(PasswordHash.fits("wrong", hash)).isFalse();
        assertThat(PasswordHash.fits("right", hash)).isTrue();
    }

    @Test
    void fitsAPasswordWhetherItsAccentsAreComposedOrNot() {
        byte[] salt = new byte[PasswordHash.SALT_BYTES];

        assertThat(PasswordHash.fits("grün", PasswordHash.of("gru\u0308n", salt)))
                .isTrue();
        assertThat(PasswordHash.fits("gru\u0308n", PasswordHash.of("grün", salt)))
                .isTrue();
        assertThat(PasswordHash.fits("grun", PasswordHash.of("grün", salt))).isFalse();
    }

    @Test
    void fitsAnEarlierHashOfAccentsThatWereNotComposed() {
        assertThat(
                        PasswordHash.fits(
                                "gru\u0308n",
                                "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$SCqcT0qdvc1SOMIPi4LOa43WxP8VcSGQp7+O+A+bZ6k"))
                .isTrue();
    }

    @Test
    void takesLittleNewMemoryForTheNextHash() {
        long before = threads.getCurrentThreadAllocatedBytes();

        PasswordHash.fits("right", hash);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2 << 20);
    }
}
