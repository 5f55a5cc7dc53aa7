package dev.agora.core.mime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Of random and changed messages: a summary survives being stored, and leads to the same octets as reading the message again. */
class SummaryPropertyTest {
    private static final String PREFIX = "Return-Path: <a@x.org>\r\nDelivered-To: b@x.org\r\n";
    private static final String[] WORDS = {
        "\r\n",
        "\r\n",
        "\r\n\r\n",
        "\r\n--b\r\n",
        "\r\n--c--\r\n",
        "\n",
        "\0",
        "\u00ff",
        "\u00b5",
        " ",
        "<1@x>",
        "=?x?q?",
        "Content-Type: ",
        "multipart/mixed; boundary=b",
        "multipart/digest; boundary=c",
        "message/rfc822",
        "text/html; charset=utf-16",
        "Content-Transfer-Encoding: ",
        "base64",
        "quoted-printable",
        "=3D=",
        "QUJD",
        "Subject: ",
        "References: ",
        "From: ",
        "a@x.org, ",
        "Content-Disposition: ",
        "attachment; filename*=x"
    };

    private final Random random = new Random(11);

    @Test
    void leadsToTheOctetsThatReadingTheMessageAgainFinds() {
        int nested = 0;
        for (int round = 0; round < 20_000; round++) {
            String message = random.nextBoolean() ? changed(SampleMessages.REPLY) : made();
            Summary summary = Summary.of(SampleMessages.bytes(message));

            assertThat(Summary.decode(summary.encode())).as(message).isEqualTo(summary);
            assertThat(new EncodedSummary(summary.encode()).envelope())
                    .as(message)
                    .isEqualTo(summary.envelope());
            MessageBytes copy = SampleMessages.bytes(PREFIX + message);
            EncodedSummary stored = new EncodedSummary(
                    summary.encodeWithHeader(SampleMessages.bytes(message)),
                    PREFIX.getBytes(StandardCharsets.US_ASCII));
            assertThat(HeaderBlock.of(stored.header().orElseThrow()).fields(_ -> true))
                    .hasToString(HeaderBlock.of(copy).fields(_ -> true).toString());
            Optional<PartStructure> shifted = stored.structure();
            assertThat(shifted).as(message).contains(MimePart.of(copy).structure());

            List<String> before = octets(MimePart.of(SampleMessages.bytes(message)));
            List<String> after = octets(new MimePart(copy, shifted.orElseThrow()));
            assertThat(after.getFirst()).isEqualTo(PREFIX + before.getFirst());
            assertThat(after.subList(1, after.size())).isEqualTo(before.subList(1, before.size()));
            nested += before.size() > 2 ? 1 : 0;
        }
        assertThat(nested).as("messages with parts").isGreaterThan(1000);
    }

    @Test
    void keepsTheListedFieldsAsTheMessageHasThem() {
        List<String> names = List.of("return-path", "from", "to", "subject", "references", "content-type");
        Predicate<String> isNamed = name -> names.contains(name.toLowerCase(Locale.ROOT));
        for (int round = 0; round < 20_000; round++) {
            String message = random.nextBoolean() ? changed(SampleMessages.REPLY) : made();
            MessageBytes arrived = SampleMessages.bytes(message);

            EncodedSummary stored = new EncodedSummary(
                    Summary.of(arrived).encodeWithListedFields(arrived), PREFIX.getBytes(StandardCharsets.US_ASCII));

            assertThat(HeaderBlock.of(stored.fields().orElseThrow()).fields(isNamed))
                    .as(message)
                    .hasToString(HeaderBlock.of(SampleMessages.bytes(PREFIX + message))
                            .fields(isNamed)
                            .toString());
        }
    }

    /** Header and body of each part. */
    private static List<String> octets(MimePart part) {
        List<String> all =
                new ArrayList<>(List.of(part.header().toString(), part.body().toString()));
        part.children().forEach(child -> all.addAll(octets(child)));
        part.embedded().ifPresent(inner -> all.addAll(octets(inner)));
        return all;
    }

    private String changed(String message) {
        byte[] octets = message.getBytes(StandardCharsets.ISO_8859_1);
        for (int changes = random.nextInt(12); changes > 0; changes--) {
            octets[random.nextInt(octets.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt() : "\r\n:;\"(<,- =".charAt(random.nextInt(11)));
        }
        return new String(octets, 0, random.nextInt(octets.length + 1), StandardCharsets.ISO_8859_1);
    }

    private String made() {
        StringBuilder message = new StringBuilder();
        for (int words = random.nextInt(60); words > 0; words--) {
            message.append(WORDS[random.nextInt(WORDS.length)]);
        }
        return message.toString();
    }
}
