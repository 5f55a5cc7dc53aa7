package dev.agora.core.bootstrap;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.node.RunningNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command line in this process, and keeps what it prints and which nodes it would start. */
abstract class OnCommandLine {
    @TempDir
    Path directory = Path.of("");

    final List<AgoraConfig> started = new ArrayList<>();
    final ByteArrayOutputStream out = new ByteArrayOutputStream();
    final ByteArrayOutputStream err = new ByteArrayOutputStream();
    Map<String, String> variables = Map.of();

    /** A node that stops at once. */
    private record StoppedNode() implements RunningNode {
        @Override
        public void awaitStop() {}

        @Override
        public void close() {}
    }

    int run(String... arguments) {
        return runInto(out, arguments);
    }

    int runInto(OutputStream output, String... arguments) {
        Environment environment = new Environment(
                variables,
                directory,
                new ByteArrayInputStream("pa55 word\n".getBytes(StandardCharsets.UTF_8)),
                new PrintStream(output, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
        return Main.run(arguments, environment, config -> {
            started.add(config);
            return new StoppedNode();
        });
    }

    static ObjectNode tree(String json) {
        try {
            return (ObjectNode) new ObjectMapper().readTree(json);
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }
}
