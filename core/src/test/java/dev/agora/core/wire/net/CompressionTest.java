package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.DataFormatException;
import org.junit.jupiter.api.Test;

/** Only some connections keep the memory that packing takes. One that does packs a repeated text into almost nothing. */
class CompressionTest {
    private final Semaphore places = new Semaphore(1);

    @Test
    void keepsAPackerOnlyWhileThereIsAPlace() {
        try (Compression first = new Compression(places);
                Compression second = new Compression(places)) {
            assertThat(remembers(first)).isTrue();
            assertThat(remembers(second)).isFalse();

            first.rest();

            assertThat(remembers(second)).isTrue();
        }
        assertThat(places.availablePermits()).isOne();
    }

    @Test
    void packsOneStreamWithAndWithoutAPlace() throws DataFormatException {
        byte[] text = noise(150_000);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        ByteBuffer unpacked = ByteBuffer.allocate(2 * text.length);
        try (Compression compression = new Compression(places)) {
            assertThat(places.tryAcquire()).isTrue();
            compression.deflate(ByteBuffer.wrap(text), packed::writeBytes);
            places.release();
            compression.deflate(ByteBuffer.wrap(text), packed::writeBytes);

            compression.inflate(packed.toByteArray(), () -> true, unpacked::put);
        }

        assertThat(unpacked.array())
                .isEqualTo(
                        ByteBuffer.allocate(2 * text.length).put(text).put(text).array());
    }

    @Test
    void unpacksNoMoreForAConnectionThatHasClosed() throws DataFormatException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        AtomicInteger pieces = new AtomicInteger();
        try (Compression compression = new Compression(places)) {
            compression.deflate(ByteBuffer.allocate(10_000_000), packed::writeBytes);

            compression.inflate(packed.toByteArray(), () -> pieces.get() == 0, _ -> pieces.incrementAndGet());
        }

        assertThat(pieces).hasValue(1);
    }

    private static boolean remembers(Compression compression) {
        byte[] text = noise(1_000);
        ByteArrayOutputStream again = new ByteArrayOutputStream();
        compression.deflate(ByteBuffer.wrap(text), _ -> {});
        compression.deflate(ByteBuffer.wrap(text), again::writeBytes);
        return again.size() < text.length / 2;
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }
}
