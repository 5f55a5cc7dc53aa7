package dev.agora.core.mime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What is read through a window does not depend on where the window ends. */
class WindowTest {
    private static final int NEAR = 6;

    @Test
    void readsEachOctetInAnyOrder() {
        Random dice = new Random(1);
        byte[] octets = new byte[3 * Window.OCTETS + 5];
        dice.nextBytes(octets);
        Window window = new Window(Slice.of(octets).range(2, octets.length));

        dice.ints(10_000, 0, window.size())
                .forEach(index -> assertThat(window.at(index)).isEqualTo(octets[2 + index]));
    }

    @Test
    void findsAnOctetOnEitherSideOfItsEnd() {
        for (int place = Window.OCTETS - NEAR; place < Window.OCTETS + NEAR; place++) {
            Window window = new Window(slice("a".repeat(place) + "\n" + "a".repeat(Window.OCTETS)));

            assertThat(window.indexOf((byte) '\n', 0)).isEqualTo(place);
            assertThat(window.indexOf((byte) '\n', place + 1)).isEqualTo(window.size());
            assertThat(window.indexOf((byte) '\n', place)).isEqualTo(place);
        }
    }

    @Test
    void decodesBase64WhereverItsPaddingFalls() {
        Random dice = new Random(1);
        int fitting = Window.OCTETS / 78 * 57;
        for (int size = fitting - 60; size < fitting + 60; size++) {
            byte[] octets = new byte[size];
            dice.nextBytes(octets);
            Slice body = slice(Base64.getMimeEncoder().encodeToString(octets) + "=\r\n" + "QUJD".repeat(Window.OCTETS));

            assertThat(Decoder.base64Octets(body)).isEqualTo(size);
            assertThat(TransferEncoding.base64(body, Integer.MAX_VALUE).toByteArray())
                    .isEqualTo(octets);
        }
    }

    @Test
    void decodesQuotedPrintableWhereverAnEscapeFalls() {
        String run = " ".repeat(Window.OCTETS + 1);
        for (int place = Window.OCTETS - 2 * NEAR; place < Window.OCTETS + NEAR; place++) {
            String before = "a".repeat(place);
            Slice body = slice(before + "=3D= \r\nb \r\nc" + run + "d" + run + "\r\n");

            assertThat(TransferEncoding.quotedPrintable(body, Integer.MAX_VALUE))
                    .hasToString(before + "=b\r\nc" + run + "d\r\n");
        }
    }

    private static Slice slice(String text) {
        return Slice.of(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
