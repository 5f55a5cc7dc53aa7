package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.runtime.Room;
import dev.agora.core.store.remote.StoreUnreachableException;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.JmapProcessor;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients hear of writes that fail through no fault of theirs. */
final class FailedWritesTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void triesNoWriteAfterAnImplicitCallWithUnknownEnd() {
        JmapMethod implicit = write("implicit", _ -> {
            throw new MethodError("serverPartialFail", "not confirmed");
        });

        assertUnknownEnd(context -> context.also(implicit, Json.object()));
    }

    @Test
    void keepsTheAnswerOfACallWhoseImplicitCallCannotRead() {
        JmapMethod implicit = write("implicit", _ -> {
            throw new StoreUnreachableException("no replica answers");
        });

        assertThat(assertUnknownEnd(context -> context.also(implicit, Json.object()))
                        .at("/methodResponses/0/0")
                        .asText())
                .isEqualTo("outer");
    }

    @Test
    void promisesNothingOfAWriteThatBrokeOff() {
        assertUnknownEnd(_ -> {
            throw new UncheckedIOException(new IOException("Input/output error"));
        });
    }

    private JsonNode assertUnknownEnd(Consumer<CallContext> work) {
        JmapMethod outer = write("outer", work);
        JmapRequest.Call call = new JmapRequest.Call("outer", Json.object(), "0");
        try (JmapNode node = new JmapNode(folder)) {
            JsonNode response = new JmapProcessor(node.node.objects, List.of(outer), Room.USERS, (_, _) -> true)
                    .process(
                            new JmapRequest(Set.of(Capability.CORE), List.of(call, call), Optional.empty()),
                            new User(node.account, "anna@example.org", "first"),
                            true);

            assertThat(response.findValuesAsText("type")).containsExactly("serverPartialFail", "serverUnavailable");
            return response;
        }
    }

    /** Else "find all in the trash, and destroy that" could destroy a message that was taken out of it. */
    @Test
    void writesNothingByWhatItHasReadBeforeAnElectionEnded() {
        try (JmapNode node = new JmapNode(folder)) {
            node.node.log.hasMajority = false;
            JmapMethod query = JmapMethod.read("query", Capability.CORE, (_, _) -> {
                node.node.log.hasMajority = true;
                return Json.object();
            });
            List<JmapRequest.Call> calls = List.of(
                    new JmapRequest.Call("query", Json.object(), "0"), new JmapRequest.Call("set", Json.object(), "1"));

            JsonNode response = new JmapProcessor(
                            node.node.objects, List.of(query, write("set", _ -> {})), Room.USERS, (_, _) -> true)
                    .process(
                            new JmapRequest(Set.of(Capability.CORE), calls, Optional.empty()),
                            new User(node.account, "anna@example.org", "first"),
                            false);

            assertThat(response.at("/methodResponses/1/1/type").asText()).isEqualTo("serverUnavailable");
        }
    }

    @Test
    void blamesTheServerForAFullDisk() throws IOException {
        String calls = "[['Email/set', {'create': {'m': {'mailboxIds': {'m1': true}, 'subject': 'x'}}}, '0'],"
                + "['Blob/upload', {'create': {'b': {'data': [{'data:asText': 'x'}]}}}, '1']]";
        try (JmapNode node = new JmapNode(folder)) {
            node.node.noSpace = Optional.of("the disk of node 1 is short of space");

            JsonNode answers = node.call(Json.read(calls.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));

            assertThat(answers.at("/0/1/type").asText()).isEqualTo("serverUnavailable");
            assertThat(answers.at("/1/1/type").asText()).isEqualTo("serverUnavailable");
        }
    }

    private static JmapMethod write(String name, Consumer<CallContext> work) {
        return JmapMethod.write(name, Capability.CORE, (_, context) -> {
            work.accept(context);
            return Json.object();
        });
    }
}
