package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A user pastes a whole page into the search field. */
final class LongSearchTest extends OnJmapNode {
    @Test
    void saysHowManyWordsASearchMayHave() throws IOException {
        assertThat(search(170).has("ids")).isTrue();

        JsonNode refusal = search(171);

        assertThat(refusal.path("type").asText()).isEqualTo("unsupportedFilter");
        assertThat(refusal.path("description").asText()).contains("at most 170 words");
    }

    @Test
    void countsTheTermsWithinPhrases() throws IOException {
        String filter = "{'filter':{'text':'" + "中".repeat(200) + " " + "中".repeat(200) + "%s'}}";

        assertThat(node.call("Email/query", filter.formatted("")).has("ids")).isTrue();
        assertThat(node.call("Email/query", filter.formatted("中")).path("type").asText())
                .isEqualTo("unsupportedFilter");
    }

    private JsonNode search(int words) throws IOException {
        String text =
                IntStream.range(0, words).mapToObj(number -> "word" + number).collect(Collectors.joining(" "));
        return node.call("Email/query", "{'filter':{'text':'" + text + "'}}");
    }
}
