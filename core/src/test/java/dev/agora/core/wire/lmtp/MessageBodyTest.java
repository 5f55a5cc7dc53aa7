package dev.agora.core.wire.lmtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.Spool;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The end of DATA and its dot-stuffing (RFC 5321 §4.5.2), however the bytes come in pieces. */
class MessageBodyTest {
    private static final String[] WORDS = {"\r", "\n", "\r\n", ".", "a", "some more text"};
    private static final String NEXT = "QUIT\r\n";

    @Test
    void takesAnyTextInAnyPieces() {
        Random dice = new Random(1);
        for (int trial = 0; trial < 20_000; trial++) {
            String text = dice.ints(dice.nextInt(12), 0, WORDS.length)
                    .mapToObj(word -> WORDS[word])
                    .collect(Collectors.joining("", "", "\r\n"));
            String stuffed = ("\r\n" + text).replace("\r\n.", "\r\n..").substring(2);
            ByteBuffer input = ByteBuffer.wrap((stuffed + ".\r\n" + NEXT).getBytes(StandardCharsets.ISO_8859_1));
            MessageBody body = new MessageBody(text.length(), new Spool(() -> {
                throw new AssertionError("so small a message needs no file");
            }));

            do {
                assertThat(input.position()).as("the end of %s", text).isLessThan(input.capacity());
                input.limit(Math.min(input.capacity(), input.position() + 1 + dice.nextInt(30)));
            } while (!body.takeData(input));

            assertThat(body.spool().bytes().orElseThrow())
                    .asString(StandardCharsets.ISO_8859_1)
                    .isEqualTo(text);
            assertThat(input.capacity() - input.position()).isEqualTo(NEXT.length());
        }
    }
}
