package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts are taken apart as Lucene does it, whichever way they go. */
final class TermStreamTest {
    private static final int TEXTS = 20_000;
    private static final int LONGEST_TEXT = 24;

    /** Letters and signs of all kinds, and what stands at their borders. */
    private static final String SIGNS =
            "abzAZ019__  \t\r\n..,,;:''\"-/@#*?\\&<>()=+éßÆøŁžſ\u00AD\u00B7\u00BF\u00D7\u00F7\u02B0\u0301αΩςйЇḀẞ"
                    + "\u2010\u2018\u2019\u201C\u2024\u2026\u2028\u200D\u20AC\u20ACשעاب数据かなカ한ไทย\uD83D\uDE00\uD83C\uDDE9\uD83C\uDDEAﬁ";

    @ParameterizedTest
    @CsvSource({
        "'At the old HARBOUR.', at the old harbour",
        "'Straße, Café; naïve', strasse cafe naive",
        "'o''clock 3.14 1,000 a.b a,b', o'clock 3.14 1,000 a.b a b",
        "'adam_smith@example.org', adam_smith example.org",
        "'Ελλάδα и Москва', ελλαδα и москва",
        "'数据 x', 数 据 x",
        "'-- ** __', __"
    })
    void splitsAndFoldsWords(String text, String terms) {
        assertThat(Terms.of(text).stream().map(Terms.Term::text))
                .containsExactlyElementsOf(
                        lucene(text).stream().map(Terms.Term::text).toList());
    }

    @Test
    void findsTheTermsThatLuceneFinds() {
        Random random = new Random(5);
        for (int text = 0; text < TEXTS; text++) {
            StringBuilder signs = new StringBuilder();
            for (int left = random.nextInt(LONGEST_TEXT); left > 0; left--) {
                signs.append(SIGNS.charAt(random.nextInt(SIGNS.length())));
            }
            assertThat(Terms.of(signs.toString()))
                    .as("text %d: %s", text, signs)
                    .isEqualTo(lucene(signs.toString()));
        }
    }

    @ParameterizedTest
    @CsvSource({"ΤΗΣ, της", "ΤΗΣ数, της数"})
    void makesOneTermOfAGreekWordInEitherCase(String capitals, String small) {
        assertThat(Terms.of(capitals)).isEqualTo(Terms.of(small));
    }

    @Test
    void cutsRunsOfLettersThatAreTooLong() {
        String letters = "a".repeat(2 * TermStream.LONGEST + 5);

        assertThat(Terms.of("x " + letters + " y").stream()
                        .map(term -> term.text().length()))
                .containsExactly(1, TermStream.LONGEST, TermStream.LONGEST, 5, 1);
    }

    /** Lucene would take minutes for each. */
    @ParameterizedTest
    @ValueSource(strings = {"_", "\u200D", "\u202F\uFF9E", "\u203F\uDB40\uDC20"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void passesOverALongRunOfWhatOnlyClingsToWords(String clinging) {
        String text = "数 " + clinging.repeat(4_000_000) + " end";

        assertThat(Terms.of(text)).extracting(Terms.Term::text).containsExactly("数", "end");
    }

    private static List<Terms.Term> lucene(String text) {
        List<Terms.Term> terms = new ArrayList<>();
        StandardTokenizer words = new StandardTokenizer();
        words.setMaxTokenLength(TermStream.LONGEST);
        // Lucene drops a text that ends in half a character, and keeps the two small sigmas apart.
        words.setReader(new StringReader(text.replace('ς', 'σ') + " "));
        try (TokenStream stream = new ASCIIFoldingFilter(new LowerCaseFilter(words))) {
            CharTermAttribute term = stream.addAttribute(CharTermAttribute.class);
            OffsetAttribute place = stream.addAttribute(OffsetAttribute.class);
            stream.reset();
            while (stream.incrementToken()) {
                terms.add(new Terms.Term(term.toString(), place.startOffset(), place.endOffset()));
            }
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return terms;
    }
}
