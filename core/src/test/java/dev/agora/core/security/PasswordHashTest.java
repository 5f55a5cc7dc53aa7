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
    void takesLittleNewMemoryForTheNextHash() {
        long before = threads.getCurrentThreadAllocatedBytes();

        PasswordHash.fits("right", hash);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2 << 20);
    }
}
