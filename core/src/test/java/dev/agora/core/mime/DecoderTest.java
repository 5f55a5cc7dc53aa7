package dev.agora.core.mime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.runtime.RandomSource;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Quoted-printable is decoded in runs, which must not show in the result. */
class DecoderTest {
    private static final List<String> PIECES =
            List.of("word", " ", "\t", "=", "=3D", "4", "\r", "\n", "\r\n", "\u00e9");

    @Test
    void decodesAtOnceWhatItDecodesOctetByOctet() {
        RandomSource random = RandomSource.seeded(3);
        for (int round = 0; round < 200; round++) {
            Slice body = DecodedText.slice(Stream.generate(() -> PIECES.get(random.below(PIECES.size())))
                    .limit(2L * Window.OCTETS)
                    .collect(Collectors.joining()));
            Decoder single = new Decoder(body, false);
            byte[] expected = new byte[body.size() + 1];
            int size = 0;
            while (single.read(expected, size, 1) > 0) {
                size++;
            }

            assertThat(TransferEncoding.quotedPrintable(body, Integer.MAX_VALUE).toByteArray())
                    .isEqualTo(Arrays.copyOf(expected, size));
            assertThat(TransferEncoding.decodedOctets("QUOTED-PRINTABLE", body)).isEqualTo(size);
        }
    }
}
