package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.RandomSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pins that share slots. */
class PinsTest {
    @Test
    void keepsEachPinAndHoldsFewOtherBlobs() {
        AtomicLong nanos = new AtomicLong(-50);
        Pins pins = new Pins(nanos::get);
        RandomSource random = RandomSource.seeded(1);
        List<BlobId> blobs = IntStream.range(0, 20_000)
                .mapToObj(_ -> BlobId.of(random.bytes(BlobId.BYTES)))
                .toList();
        blobs.forEach(pins::add);

        nanos.set(100);
        blobs.subList(0, 10_000).forEach(pins::add);

        assertThat(blobs.subList(0, 10_000)).allMatch(blob -> pins.hasSince(blob, 100));
        assertThat(blobs.stream().filter(blob -> pins.hasSince(blob, 100)).count())
                .isLessThan(10_500);
        assertThat(blobs).noneMatch(blob -> pins.hasSince(blob, 101));
    }
}
