package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.agora.core.fuzz.JsonMutator;
import dev.agora.core.fuzz.Mutants;
import dev.agora.core.store.rocks.StoreAudit;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Odd calls and odd mail against a server with a store: the rules of {@link Mutants} hold, each answer is I-JSON, and the store stays consistent. */
final class JmapMutantsIT extends OnJmapNode {
    private static final String PROPERTIES = """
            'properties': ['from', 'to', 'cc', 'sender', 'subject', 'sentAt', 'references', 'preview', 'headers', 'bodyStructure', 'textBody',
              'attachments', 'bodyValues', 'header:To:asGroupedAddresses:all', 'header:List-Post:asURLs', 'header:Date:asDate',
              'header:In-Reply-To:asMessageIds', 'header:Subject:asText'], 'fetchAllBodyValues': true""";

    /** A transcript fills the account first, so that its calls name what exists. */
    @ParameterizedTest
    @MethodSource("dev.agora.core.fuzz.Mutants#seeds")
    void answersOddCalls(int seed) throws IOException {
        List<String> transcripts = Mutants.samples("jmap");
        List<JsonNode> calls = new JmapTranscriptTest.Talk(node).run(transcripts.get((seed + 1) % transcripts.size()));
        Random random = new Random(seed);
        JsonMutator mutator = new JsonMutator(random, calls);

        for (int round = 0; round < 400; round++) {
            JsonNode call = calls.get(random.nextInt(calls.size()));
            ArrayNode odd = Json.array()
                    .add(call.get(0))
                    .add(mutator.mutate(call.get(1)))
                    .add("0");
            Mutants.check(odd.toString(), () -> {
                HttpResponse<byte[]> response = node.post(Json.array().add(odd));
                assertThat(response.statusCode()).isIn(200, 400);
                assertThat(Json.read(response.body()).isObject()).isTrue();
            });
        }

        StoreAudit.check(node.node.store);
    }

    @ParameterizedTest
    @MethodSource("dev.agora.core.fuzz.Mutants#seeds")
    void showsOddMail(int seed) throws IOException {
        for (String message : Mutants.messages(-seed, 30)) {
            Mutants.check(message, () -> show(message));
        }

        StoreAudit.check(node.node.store);
    }

    private void show(String message) throws IOException {
        node.append(message);
        JsonNode ids =
                node.call("Email/query", "{'sort': [{'property': 'subject'}]}").path("ids");
        assertThat(node.call("Email/get", "{'ids': " + ids + ", " + PROPERTIES + "}")
                        .findValues("preview"))
                .hasSize(1);
        assertThat(node.call("SearchSnippet/get", "{'emailIds': " + ids + ", 'filter': {'text': 'word'}}")
                        .path("list"))
                .hasSize(1);
        assertThat(node.call("Email/set", "{'destroy': " + ids + "}").path("destroyed"))
                .hasSize(1);
    }
}
