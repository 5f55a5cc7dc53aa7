package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each file of {@code jmap/} is a conversation. {@code C: } begins method calls, {@code S: } what the responses must hold: an object may have more than is
 * written, an array has as many elements. A text {@code ?name} stands for any value, which is {@code ${name}} from then on, {@code ~expression} for a text
 * that matches, {@code *} for anything.
 */
final class JmapTranscriptTest {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @TempDir
    private Path folder = Path.of("");

    @TestFactory
    Stream<DynamicTest> answersAsEachTranscriptSays() throws IOException, URISyntaxException {
        URL home = Objects.requireNonNull(JmapTranscriptTest.class.getResource("/jmap"), "transcripts");
        try (Stream<Path> files = Files.list(Path.of(home.toURI()))) {
            List<Path> transcripts = files.sorted().toList();
            assertThat(transcripts).isNotEmpty();
            return transcripts.stream()
                    .map(file -> DynamicTest.dynamicTest(String.valueOf(file.getFileName()), () -> {
                        try (JmapNode node = new JmapNode(folder.resolve(String.valueOf(file.getFileName())))) {
                            new Talk(node).run(Files.readString(file));
                        }
                    }));
        }
    }

    /** One conversation, with what it has learnt. */
    static final class Talk {
        private final JmapNode node;
        private final Map<String, String> known = new HashMap<>();

        Talk(JmapNode node) {
            this.node = node;
        }

        /** Returns the calls that it made. */
        List<JsonNode> run(String transcript) throws IOException {
            List<JsonNode> made = new ArrayList<>();
            JsonNode responses = MAPPER.createArrayNode();
            String text = transcript.replaceAll("(?m)^#.*$", "");
            for (String turn : text.split("(?m)^(?=[CS]: )")) {
                if (turn.startsWith("C: ")) {
                    JsonNode calls = MAPPER.readTree(fill(turn.substring(3)));
                    responses = node.call(calls);
                    calls.forEach(made::add);
                } else if (turn.startsWith("S: ")) {
                    compare(MAPPER.readTree(turn.substring(3)), responses, turn + "\n got " + responses + "\n at ");
                }
            }
            return made;
        }

        private String fill(String text) {
            return VARIABLE.matcher(text)
                    .replaceAll(name -> Matcher.quoteReplacement(
                            Objects.requireNonNull(known.get(name.group(1)), "not learnt: " + name.group(1))));
        }

        private void compare(JsonNode expected, JsonNode actual, String place) {
            if (expected.isObject()) {
                assertThat(actual.isObject()).as(place).isTrue();
                expected.properties()
                        .forEach(field -> compare(
                                field.getValue(), actual.path(fill(field.getKey())), place + "/" + field.getKey()));
            } else if (expected.isArray()) {
                assertThat(actual.size()).as(place).isEqualTo(expected.size());
                for (int index = 0; index < expected.size(); index++) {
                    compare(expected.get(index), actual.path(index), place + "/" + index);
                }
            } else if (expected.isNull()) {
                assertThat(actual.isNull() || actual.isMissingNode()).as(place).isTrue();
            } else if (expected.asText().startsWith("?")) {
                assertThat(actual.isMissingNode()).as(place).isFalse();
                known.put(expected.asText().substring(1), actual.asText());
            } else if (expected.asText().startsWith("~")) {
                assertThat(actual.asText())
                        .as(place)
                        .matches("(?s)" + expected.asText().substring(1));
            } else if (expected.isTextual() && !expected.asText().equals("*")) {
                assertThat(actual.asText()).as(place).isEqualTo(fill(expected.asText()));
            } else if (!expected.isTextual()) {
                assertThat(actual).as(place).isEqualTo(expected);
            }
        }
    }
}
