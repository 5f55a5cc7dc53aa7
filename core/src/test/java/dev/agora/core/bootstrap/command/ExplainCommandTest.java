package dev.agora.core.bootstrap.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What is wrong, as an operator reads it. */
final class ExplainCommandTest {
    private static JsonNode status(String troubles) throws IOException {
        return new ObjectMapper()
                .readTree("{\"members\":[{\"id\":1},{\"id\":2},{\"id\":3}],\"troubles\":[" + troubles + "]}");
    }

    @Test
    void saysACauseOnceForAllNodesThatHaveIt() throws IOException {
        JsonNode status = status("""
                {"node":1,"reason":"the coordinator Nats is down"},{"node":3,"reason":"it is down"},
                {"node":2,"reason":"the coordinator Nats is down"}""");

        assertThat(ExplainCommand.words(status, "", Colours.NONE)).isEqualTo("""
                node 1, node 2: the coordinator Nats is down
                node 3: it is down
                """);
        assertThat(ExplainCommand.words(status, "3", Colours.NONE)).isEqualTo("node 3: it is down\n");
    }

    @Test
    void saysThatNothingIsWrong() throws IOException {
        assertThat(ExplainCommand.words(status(""), "", Colours.NONE)).isEqualTo("Nothing is wrong.\n");
        assertThat(ExplainCommand.words(status(""), "2", Colours.NONE)).isEqualTo("Nothing is wrong on node 2.\n");
    }

    @Test
    void namesSettingsThatDiffer() throws IOException {
        ObjectNode status = (ObjectNode) status("");
        status.putArray("drift").add("lmtp.max-size differs");

        assertThat(ExplainCommand.words(status, "", Colours.NONE))
                .isEqualTo("lmtp.max-size differs\nNothing else is wrong.\n");
    }

    @Test
    void explainsAReplicaThatIsNoMember() throws IOException {
        JsonNode status = status("{\"node\":4,\"reason\":\"nothing was heard of it\"}");

        assertThat(ExplainCommand.words(status, "4", Colours.NONE)).isEqualTo("node 4: nothing was heard of it\n");
    }

    @Test
    void refusesANodeThatIsNone() {
        assertThatThrownBy(() -> ExplainCommand.words(status(""), "9", Colours.NONE))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("there is no node 9; there are 1, 2, 3");
    }
}
