package dev.agora.core.wire.jmap.email;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The text that a JMAP client gets of a part. */
final class BodyValueTest {
    @Test
    void saysThatATextBeyondTheServersLimitIsCut() {
        byte[] message = ("\r\n" + "a".repeat(10_000_001)).getBytes(StandardCharsets.US_ASCII);

        JsonNode body = BodyValue.of(MimePart.of(MessageBytes.of(message)), 0);

        assertThat(body.path("isTruncated").asBoolean()).isTrue();
    }

    /** RFC 7493 §2.1. CESU-8 can write half a surrogate pair. */
    @Test
    void leavesNoHalfCharacterInACutText() {
        String message = "Content-Type: text/plain; charset=cesu-8\r\n\r\n\u00ed\u00a0\u0080 and more";

        JsonNode body = BodyValue.of(MimePart.of(MessageBytes.of(message.getBytes(StandardCharsets.ISO_8859_1))), 6);

        assertThat(body.path("value").asText()).startsWith("? a").hasSizeLessThanOrEqualTo(6);
    }

    /** RFC 8621 §9.1: UTF-7 can hide markup from a filter. */
    @ParameterizedTest
    @CsvSource({"plain, <b>ä, false", "html, +ADw-b+AD4A5A-, true"})
    void decodesUtf7InPlainTextOnly(String subtype, String value, boolean isProblem) {
        String message = "Content-Type: text/" + subtype + "; charset=utf-7\r\n\r\n+ADw-b+AD4A5A-";

        JsonNode body = BodyValue.of(MimePart.of(MessageBytes.of(message.getBytes(StandardCharsets.US_ASCII))), 0);

        assertThat(body.path("value").asText()).isEqualTo(value);
        assertThat(body.path("isEncodingProblem").asBoolean()).isEqualTo(isProblem);
    }
}
