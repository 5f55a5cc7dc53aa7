package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminServer;
import dev.agora.core.admin.AdminServers;
import dev.agora.core.admin.AdminStream;
import dev.agora.core.bootstrap.terminal.ExitCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the command line says of coordinators and their settings. */
class MainCoordinatorTest extends OnCommandLine {
    @Test
    void listsTheCoordinatorsWithoutARunningNode() {
        assertThat(run("coordinator", "list")).isEqualTo(ExitCode.OK);
        assertThat(run("coordinator", "list", "--json")).isEqualTo(ExitCode.OK);

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Disabled  no backend", "\"type\" : \"Default\"");
    }

    @Test
    void setsACoordinatorAndSaysHowItEnded() throws Exception {
        Path data = Files.createDirectories(directory.resolve("data/one"));
        Files.writeString(
                directory.resolve("value.json"),
                "{\"@type\":\"Nats\",\"addresses\":[\"a:1\",\"b:2\"],\"useTls\":true,\"authSecret\":\"file:secret\"}");
        Files.writeString(directory.resolve("secret"), "s3cret\n");
        List<JsonNode> asked = new ArrayList<>();
        AdminStream rollsBack = (arguments, items) -> {
            asked.add(arguments);
            items.send(tree(
                    "{\"epoch\":2,\"phase\":\"prepare\",\"nodes\":[{\"node\":1,\"epoch\":2,\"stage\":\"ready\"}]}"));
            return tree(
                    "{\"@type\":\"Nats\",\"outcome\":\"rolled back\",\"epoch\":2,\"reasons\":{\"3\":\"no plug-in\"}}");
        };
        try (AdminServer server = AdminServers.start(data, Map.of(), Map.of("x:Coordinator/set", rollsBack))) {
            assertThat(server.socket()).exists();
            assertThat(run("coordinator", "set", "--file", "value.json", "--field", "useTls=false"))
                    .isEqualTo(ExitCode.FAILURE);
        }

        assertThat(asked)
                .containsExactly(
                        tree("{\"type\":\"Nats\",\"fields\":{\"addresses\":\"a:1 ; b:2\",\"authSecret\":\"s3cret\","
                                + "\"useTls\":\"false\"}}"));
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("prepare 2: node 1 ready", "rolled back", "node 3: no plug-in");
    }

    @Test
    void saysWhatIsWrongWithTheCoordinatorInCheckAndBeforeANodeStarts() throws Exception {
        Files.writeString(directory.resolve("node.toml"), "[coordinator]\n\"@type\" = \"Defalt\"\n");
        Files.writeString(directory.resolve("fields.toml"), "[coordinator]\n\"@type\" = \"Default\"\nlease = \"5s\"\n");

        assertThat(run("config", "check", "--config=node.toml", "--rpc-port=none"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("2 problems", "node.toml:2: coordinator.@type = Defalt", "did you mean 'Default'?");
        assertThat(run("config", "check", "--json", "--config=fields.toml")).isEqualTo(ExitCode.USAGE);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("\"where\" : \"fields.toml:3\"", "\"key\" : \"coordinator.lease\"", "takes no fields");
        err.reset();
        assertThat(run("--config=fields.toml")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("fields.toml:3", "takes no fields");
        assertThat(started).isEmpty();
    }

    @Test
    void saysOfAnAbsentFileAndOfAFieldWithoutAValueWhatTheyAre() {
        assertThat(run("coordinator", "test", "--file", "absent.json")).isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "test", "--type", "Nats", "--field", "useTls"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "test", "--type", "Nats", "--field", "=true"))
                .isEqualTo(ExitCode.USAGE);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("there is no file " + directory.resolve("absent.json"), "without '='", "without a name")
                .doesNotContain("JSON", "option option");
    }

    @Test
    void refusesACoordinatorThatIsNoneBeforeItAsksTheNode() throws Exception {
        Files.writeString(directory.resolve("list.json"), "[1]");
        Files.writeString(directory.resolve("deep.json"), "{\"@type\":\"Nats\",\"addresses\":{\"a\":1}}");

        assertThat(run("coordinator", "set")).isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "set", "--field", "url=redis://x")).isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "set", "--file", "absent.json")).isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "set", "--file", "list.json")).isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "set", "--file", "deep.json")).isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "set", "--type", "Nats", "--field", "authSecret=env:ABSENT"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("coordinator", "set", "--type", "Nats")).isEqualTo(ExitCode.FAILURE);
        assertThat(run("events", "tail")).isEqualTo(ExitCode.FAILURE);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("the fields need a type", "no JSON object", "field addresses in", "ABSENT")
                .doesNotContain("\tat ");
    }

    @Test
    void quotesNoCoordinatorFileThatIsNoJson() throws Exception {
        Files.writeString(directory.resolve("bare.json"), "{\"@type\":\"Nats\",\n\"authSecret\": sesame42}");

        assertThat(run("coordinator", "set", "--file", "bare.json")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("line 2").doesNotContain("sesame");
    }
}
