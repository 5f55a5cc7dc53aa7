package dev.agora.core.fuzz;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes values within JSON, so that a request gets past the parser. Confined to one test. */
public final class JsonMutator {
    private static final int LONGEST_RUN = 60_000;
    private static final List<Long> NUMBERS = List.of(
            0L,
            -1L,
            1L,
            3L,
            (1L << 31) - 1,
            1L << 31,
            1L << 32,
            (1L << 53) - 1,
            1 - (1L << 53),
            Long.MAX_VALUE,
            Long.MIN_VALUE);

    private final Random random;
    private final List<JsonNode> values;
    private final List<Map.Entry<String, JsonNode>> fields;
    private final TextMutator texts;

    /** Takes new names and values from {@code samples}. */
    public JsonMutator(Random random, List<JsonNode> samples) {
        this.random = random;
        this.values = samples.stream().flatMap(JsonMutator::within).toList();
        this.fields =
                values.stream().flatMap(value -> value.properties().stream()).toList();
        this.texts =
                new TextMutator(random, values.stream().map(JsonNode::asText).toList(), LONGEST_RUN);
    }

    /** A copy of an object with one to three changes. */
    public JsonNode mutate(JsonNode object) {
        JsonNode copy = object.deepCopy();
        List<JsonNode> containers =
                within(copy).filter(JsonNode::isContainerNode).toList();
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            JsonNode chosen = texts.any(containers);
            if (chosen instanceof ObjectNode inner) {
                change(inner);
            } else {
                change((ArrayNode) chosen);
            }
        }
        return copy;
    }

    private void change(ObjectNode object) {
        boolean isNew = object.isEmpty() || random.nextInt(5) == 0;
        Map.Entry<String, JsonNode> field = texts.any(isNew ? fields : List.copyOf(object.properties()));
        String name = field.getKey();
        JsonNode value = field.getValue().deepCopy();
        switch (random.nextInt(7)) {
            case 0 -> object.remove(name);
            case 1 -> object.set(texts.mutate(name), value);
            case 2 -> repeats(field).forEach(number -> object.set(name + number, value));
            case 3 -> object.set(name, namesake(name, value));
            default -> object.set(name, other(value));
        }
    }

    private void change(ArrayNode array) {
        JsonNode element = (array.isEmpty() ? texts.any(values) : array.get(random.nextInt(array.size()))).deepCopy();
        switch (random.nextInt(4)) {
            case 0 -> array.removeAll();
            case 1 -> repeats(element).forEach(_ -> array.add(element));
            default -> array.add(other(element));
        }
    }

    /** What any sample has under that name. */
    private JsonNode namesake(String name, JsonNode own) {
        Stream<JsonNode> others =
                fields.stream().filter(field -> field.getKey().equals(name)).map(Map.Entry::getValue);
        return texts.any(Stream.concat(Stream.of(own), others).toList()).deepCopy();
    }

    private JsonNode other(JsonNode value) {
        if (value.isContainerNode() || value.isNull() || random.nextInt(5) == 0) {
            return random.nextBoolean() ? NullNode.instance : texts.any(values).deepCopy();
        }
        if (value.isBoolean()) {
            return BooleanNode.valueOf(!value.asBoolean());
        }
        return value.isNumber() ? new LongNode(texts.any(NUMBERS)) : new TextNode(texts.mutate(value.asText()));
    }

    private IntStream repeats(Object piece) {
        return IntStream.range(
                0, (LONGEST_RUN >> random.nextInt(8)) / piece.toString().length());
    }

    private static Stream<JsonNode> within(JsonNode value) {
        return Stream.concat(Stream.of(value), value.valueStream().flatMap(JsonMutator::within));
    }
}
