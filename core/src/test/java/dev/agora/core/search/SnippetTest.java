package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The piece of a text that a search shows. */
final class SnippetTest {
    @Test
    void marksAWordWhoseAccentsStandApart() {
        List<Words> wanted = List.of(new Words(Words.Field.TEXT, "Kündigung"));

        assertThat(Snippet.whole("Ku\u0308ndigung", wanted)).contains("<mark>Kündigung</mark>");
        assertThat(Snippet.around("fu\u0308r Ku\u0308ndigung", wanted)).contains("für <mark>Kündigung</mark>");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void cutsAPhraseWhoseWordsLieFarApart() {
        String text = "bob" + "-".repeat(1_000_000) + "example.org";

        assertThat(Snippet.around(text, List.of(new Words(Words.Field.TEXT, "bob@example.org"))))
                .contains(text.substring(0, 255));
    }

    @ParameterizedTest
    @ValueSource(strings = {"文。", "<", "😀"})
    void showsTheWordBehindCharactersOfManyOctets(String filling) {
        String text = filling.repeat(100) + "東京" + filling.repeat(100);

        String snippet =
                Snippet.around(text, List.of(new Words(Words.Field.BODY, "東京"))).orElseThrow();

        assertThat(snippet).contains("<mark>東京</mark>");
        assertThat(snippet.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(255);
    }
}
