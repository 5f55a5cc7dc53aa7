package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.Tombstone;
import java.io.IOException;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client whose state is older than what the server remembers is told so (RFC 8620 §5.2). */
class ForgottenChangesTest {
    @TempDir
    Path folder;

    @Test
    void cannotCalculateChangesFromBeforeTheTombstonesThatWereRemoved() throws IOException {
        try (JmapNode node = new JmapNode(folder)) {
            JsonNode made = node.call("Mailbox/set", "{\"create\":{\"m\":{\"name\":\"short-lived\"}}}");
            String id = made.path("created").path("m").path("id").asText();
            JsonNode destroyed = node.call("Mailbox/set", "{\"destroy\":[\"" + id + "\"]}");
            String before = destroyed.path("oldState").asText();
            String after = destroyed.path("newState").asText();
            assertThat(changes(node, before).path("destroyed").path(0).asText()).isEqualTo(id);

            Position last = new Position(Long.parseLong(after));
            List<Tombstone> tombstones =
                    node.node.store.read(reads -> reads.tombstones(node.account, Position.NONE, last, 10));
            node.node.write(new Command.RemoveTombstones(node.account, tombstones));

            assertThat(changes(node, before).path("type").asText()).isEqualTo("cannotCalculateChanges");
            assertThat(changes(node, after).path("newState").asText()).isEqualTo(after);
        }
    }

    @Test
    void cannotCalculateChangesFromBeforeTheAccountWasRestored() throws IOException {
        try (JmapNode node = new JmapNode(folder)) {
            // A restore makes the account anew, at positions above all that its clients know.
            assertThat(changes(node, "1").path("type").asText()).isEqualTo("cannotCalculateChanges");
            assertThat(changes(node, "0").path("created")).isNotEmpty();
        }
    }

    @Test
    @Timeout(120)
    void pushesAtOnceToAClientWhoseStateANewEpochHasLost() throws IOException {
        try (JmapNode node = new JmapNode(folder)) {
            long lost = node.node.store.applied(node.account).value() + 1;
            node.node.store.beginEpoch(7, Instant.EPOCH);
            var request = node.request("/jmap/eventsource/?closeafter=state&ping=0&types=*")
                    .header("Last-Event-ID", "a1." + lost);

            assertThat(node.send(request, BodyHandlers.ofString()).body()).contains("Mailbox");
        }
    }

    @Test
    void cannotCalculateChangesFromAStateThatANewEpochHasLost() throws IOException {
        try (JmapNode node = new JmapNode(folder)) {
            long kept = node.node.store.applied(node.account).value();
            node.node.store.beginEpoch(7, Instant.EPOCH);
            node.node.store.beginEpoch(8, Instant.EPOCH);
            String later = node.call("Mailbox/set", "{\"create\":{\"m\":{\"name\":\"later\"}}}")
                    .path("newState")
                    .asText();

            assertThat(changes(node, Long.toString(kept + 1)).path("type").asText())
                    .isEqualTo("cannotCalculateChanges");
            assertThat(changes(node, Long.toString(kept)).path("created")).hasSize(1);
            assertThat(changes(node, later).path("newState").asText()).isEqualTo(later);
        }
    }

    private static JsonNode changes(JmapNode node, String since) throws IOException {
        return node.call("Mailbox/changes", "{\"accountId\":\"a1\",\"sinceState\":\"" + since + "\"}");
    }
}
