package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A JMAP client that fetches only what it is told has changed (RFC 8620 §5.2, §5.6), and compares what it has then with a fresh fetch. Confined to its test. */
final class CachingClient {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Map<String, String> PROPERTIES =
            Map.of("Email", "['mailboxIds', 'keywords']", "Mailbox", "null", "Thread", "null");

    private final JmapNode node;
    private final Map<String, String> states = new HashMap<>();
    private final Map<String, Map<String, ObjectNode>> objects = new HashMap<>();

    /** The last answer to each query. */
    private final Map<String, JsonNode> results = new HashMap<>();

    CachingClient(JmapNode node) throws IOException {
        this.node = node;
        for (String type : PROPERTIES.keySet()) {
            states.put(type, call(type + "/get", "'ids': []").get("state").asText());
            objects.put(type, get(type, "null"));
        }
    }

    /** Calls a method; its arguments are JSON with single quotes and without braces. */
    JsonNode call(String method, String arguments) throws IOException {
        String calls = "[['%s', {%s}, '0']]".formatted(method, arguments).replace('\'', '"');
        JsonNode response = node.call(MAPPER.readTree(calls)).get(0);
        assertThat(response.get(0).asText()).as(response.toString()).isEqualTo(method);
        return response.get(1);
    }

    /** Catches up with all types, by pages of {@code page} objects. */
    void assertFollowsObjects(int page) throws IOException {
        for (Map.Entry<String, Map<String, ObjectNode>> cache : objects.entrySet()) {
            String type = cache.getKey();
            JsonNode changes;
            do {
                changes = call(
                        type + "/changes", "'sinceState': '%s', 'maxChanges': %d".formatted(states.get(type), page));
                states.put(type, changes.get("newState").asText());
                take(type, changes, cache.getValue());
            } while (changes.get("hasMoreChanges").asBoolean());
            assertThat(cache.getValue()).as(type).isEqualTo(get(type, "null"));
        }
    }

    private void take(String type, JsonNode changes, Map<String, ObjectNode> cache) throws IOException {
        texts(changes.get("destroyed")).forEach(cache::remove);
        cache.putAll(get(type, changes.get("created").toString()));
        List<String> only = texts(changes.path("updatedProperties"));
        get(type, changes.get("updated").toString()).forEach((id, object) -> {
            ObjectNode known = cache.get(id);
            if (known != null) {
                known.setAll(only.isEmpty() ? object : object.retain(only));
            } else if (type.equals("Thread")) {
                cache.put(id, object); // One that comes back is asked for by the message that names it.
            }
        });
    }

    /** Catches up with the result of a query. */
    void assertFollowsQuery(String type, String query) throws IOException {
        JsonNode now = call(type + "/query", query);
        JsonNode before = results.put(type + query, now);
        if (before != null) {
            JsonNode changes = call(type + "/queryChanges", query + ", 'sinceQueryState': " + before.get("queryState"));
            List<String> ids = new ArrayList<>(texts(before.get("ids")));
            ids.removeAll(texts(changes.get("removed")));
            changes.get("added")
                    .forEach(added ->
                            ids.add(added.get("index").asInt(), added.get("id").asText()));
            assertThat(ids).as(query).isEqualTo(texts(now.get("ids")));
            assertThat(changes.path("total")).as(query).isEqualTo(now.path("total"));
        }
    }

    private Map<String, ObjectNode> get(String type, String ids) throws IOException {
        Map<String, ObjectNode> found = new TreeMap<>();
        call(type + "/get", "'ids': " + ids + ", 'properties': " + PROPERTIES.get(type))
                .get("list")
                .forEach(object -> found.put(object.get("id").asText(), (ObjectNode) object));
        return found;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
