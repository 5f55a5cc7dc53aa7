package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.LinearText;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How texts are taken apart. */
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
        "'l''hôtel, Anna’s invoice_3.pdf', l hotel anna s invoice 3 pdf",
        "'john.smith@mail.example.org', john smith mail example org",
        "'Ελλάδα и Ёлка', ελλαδα и елка",
        "'\u200ERech\u00ADnung\u200C a\u200Bb', rechnung a b",
        "'שָׁלוֹם हिन्दी', שלום हिन्दी",
        "'数据x ไทย 서울 サーバーA', 数 据 x ไ ท ย 서 울 サ ー バ ー a",
        "'Acme™ sale🎉❤\uFE0F', acme sale 🎉 ❤",
        "'-- ** __', ''"
    })
    void splitsAndFoldsWords(String text, String terms) {
        assertThat(joined(text)).isEqualTo(terms);
    }

    /** IMAP reads only the messages that the index names. */
    @Test
    void findsTheTermsOfAnyPartWithinThoseOfTheWhole() {
        Random random = new Random(5);
        int[] signs = SIGNS.codePoints().toArray();
        for (int round = 0; round < TEXTS; round++) {
            int[] text = random.ints(LONGEST_TEXT, 0, signs.length)
                    .map(at -> signs[at])
                    .toArray();
            int from = random.nextInt(LONGEST_TEXT);
            String part = new String(text, from, random.nextInt(LONGEST_TEXT - from));

            assertThat(joined(new String(text, 0, LONGEST_TEXT))).contains(joined(part));
        }
    }

    @Test
    void treatsEachCharacterAsItsSmallForm() {
        TermStream reader = new TermStream();

        assertThat(IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                        .filter(Character::isAlphabetic)
                        .mapToObj(Character::toString))
                .allMatch(one -> joined(reader.over(LinearText.composed(one)))
                        .equals(joined(reader.over(LinearText.folded(one)))));
    }

    @ParameterizedTest
    @CsvSource({"plain, 1", "ёлка, 1", "café, 2", "so\u00ADft, 2"})
    void marksAWordThatOnlySeemsToBeAscii(String word, int terms) {
        FieldTerms field = new FieldTerms();
        field.over(Vocabulary.of(new AccountId(1)), word);

        assertThat(Stream.generate(() -> field).takeWhile(FieldTerms::incrementToken))
                .hasSize(terms);
    }

    @ParameterizedTest
    @CsvSource({"ΤΗΣ, της", "ΑΘΗΝΑ, Αθήνα", "ΤΗΣ数, της数"})
    void makesOneTermOfAGreekWordInEitherCase(String capitals, String small) {
        assertThat(Terms.stream(capitals).toList())
                .isEqualTo(Terms.stream(small).toList());
    }

    @Test
    void cutsRunsOfLettersThatAreTooLong() {
        String letters = "a".repeat(2 * TermStream.LONGEST + 5);

        assertThat(Terms.stream("x " + letters + " y").map(term -> term.text().length()))
                .containsExactly(1, TermStream.LONGEST, TermStream.LONGEST, 5, 1);
    }

    /** Lucene's tokenizer would take minutes for each. */
    @ParameterizedTest
    @ValueSource(strings = {"_", "\u200D", "\u202F\u0301", "\u203F\uDB40\uDC20"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void passesOverALongRunOfWhatOnlyClingsToWords(String clinging) {
        String text = "数 " + clinging.repeat(4_000_000) + " end";

        assertThat(Terms.stream(text).toList()).extracting(Terms.Term::text).containsExactly("数", "end");
    }

    private static String joined(String text) {
        return joined(new TermStream().over(text));
    }

    private static String joined(TermStream terms) {
        return Terms.stream(terms).map(Terms.Term::text).collect(Collectors.joining(" "));
    }
}
