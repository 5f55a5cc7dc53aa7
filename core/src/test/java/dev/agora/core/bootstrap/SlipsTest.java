package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.admin.AdminServers;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slip on the command line is refused before any node is asked, and a failure never looks like success. */
class SlipsTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            account delete a@b --yes --data.path=               | is empty
            account list --config $UNSET                        | --config is empty
            address block ::1 --for $UNSET                      | --for is empty
            cluster recover --use $UNSET                        | --use is empty
            account quota a@b 5                                 | as in 5GB
            coordinator set --type Nats --field a=1 --field a=2 | --field a is given twice
            """)
    void refusesWhatWouldMeanSomethingElse(String line, String words) {
        assertThat(run(line.replace("$UNSET", ""))).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains(words);
    }

    @Test
    void failsWhenANewKeyCannotBeWritten() {
        out.close();

        assertThat(run("cluster key generate")).isEqualTo(ExitCode.OUTPUT_CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"[], 0", "[2], 4"})
    void failsUntilAllNodesConfirmAKeyRemoval(String nodes, int code) throws Exception {
        JsonNode answer = new ObjectMapper().readTree("{\"unconfirmed\":" + nodes + "}");

        try (var _ = AdminServers.start(directory, Map.of("x:ClusterKey/remove", _ -> answer))) {
            assertThat(run("cluster key remove 0123abcd --data.path=" + directory))
                    .isEqualTo(code);
        }
    }

    private int run(String line) {
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        Environment environment =
                new Environment(Map.of(), directory, InputStream.nullInputStream(), out, errors, false);
        return Main.run(line.split(" ", -1), environment, _ -> {
            throw new AssertionError("no node is started");
        });
    }
}
