package dev.agora.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Gives the JDK's answers, and gives them for texts that would take the JDK hours. */
final class LinearTextTest {
    private static final int MILLION = 1_000_000;
    private static final List<String> LETTERS = List.of(
            "a", "É", "ß", "İ", " ", "\u0301", "\u0316", "\u1100", "\u1161", "\u11A8", "カ", "\u3099", "𐐀", "𐐨", "𑄱",
            "𑄧");

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void changesLongTextsAsTheJdkDoes() {
        for (int run = 0; run < 50; run++) {
            String text = drawn(LETTERS, 3_000);

            assertThat(LinearText.lower(text)).isEqualTo(text.toLowerCase(Locale.ROOT));
            assertThat(LinearText.upper(text)).isEqualTo(text.toUpperCase(Locale.ROOT));
            assertThat(LinearText.composed(text)).isEqualTo(Normalizer.normalize(text, Normalizer.Form.NFC));
            assertThat(LinearText.normalized(text, Normalizer.Form.NFKD))
                    .isEqualTo(Normalizer.normalize(text, Normalizer.Form.NFKD));
        }
    }

    /** Seen in the attack "sigmas-mail": 31 such addresses took 4 s. */
    @Test
    void looksForNoFinalSigmaInAHeapOfThem() {
        assertThat(LinearText.lower("Σ".repeat(16) + " ΟΔΟΣ")).isEqualTo("σ".repeat(15) + "ς οδος");
        assertThat(LinearText.lower("Σ".repeat(17) + " ΟΔΟΣ")).isEqualTo("σ".repeat(17) + " οδοσ");
    }

    /** Names of accounts and keys of threads were stored so. */
    @Test
    void keepsTheFinalSigmaOfAShortText() {
        assertThat(LinearText.lower("ΟΔΟΣ ".repeat(200))).isEqualTo("οδος ".repeat(200));
    }

    @Test
    void findsWhatTheJdkFinds() {
        List<String> few = List.of("aaaaaaaa", "aaaaaaaa", "a", "ab");
        for (int run = 0; run < 2_000; run++) {
            String text = drawn(few, 40);
            String wanted = drawn(few, 9);

            assertThat(LinearText.contains(text, wanted))
                    .as(wanted + " in " + text)
                    .isEqualTo(text.contains(wanted));
        }
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void endsOnTextsThatAreMadeToTakeLong() {
        String accents = "\u0301".repeat(MILLION) + "\u0316".repeat(MILLION);

        assertThat(LinearText.lower("Σ".repeat(MILLION))).hasSize(MILLION);
        assertThat(LinearText.lower("İ".repeat(MILLION))).hasSize(2 * MILLION);
        assertThat(LinearText.upper("ß".repeat(MILLION))).hasSize(2 * MILLION);
        assertThat(LinearText.composed(accents)).hasSize(2 * MILLION);
        assertThat(LinearText.contains("a".repeat(4 * MILLION), "a".repeat(MILLION) + "b"))
                .isFalse();
    }

    @Test
    void ordersAHeapOfAccentsOnlyInParts() {
        String heap = "\u0301".repeat(32) + "\u0316".repeat(32);
        String padding = " ".repeat(2_000);

        assertThat(LinearText.composed(heap + padding)).startsWith(heap);
        assertThat(LinearText.composed(heap.substring(17, 47) + padding)).startsWith("\u0316");
    }

    private String drawn(List<String> parts, int count) {
        StringBuilder text = new StringBuilder();
        random.ints(count, 0, parts.size()).forEach(index -> text.append(parts.get(index)));
        return text.toString();
    }
}
