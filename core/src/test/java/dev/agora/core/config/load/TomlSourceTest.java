package dev.agora.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.node.CommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values of a TOML file arrive as they were written. */
class TomlSourceTest {
    @Test
    void takesADecimalThatEndsInZeros(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("a.toml"), "[cluster]\nphi-convict = 10.0\n");
        CommandLine command = new CommandLine();

        int exitCode = command.run(home, "config", "check", "--config=a.toml");

        assertThat(exitCode).as(command.err()).isZero();
    }

    @Test
    void namesTheLineOfAnInlineTable(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("a.toml"), "\ncluster = { heartbeat = \"soon\" }\n");
        CommandLine command = new CommandLine();

        assertThat(command.run(home, "config", "check", "--config=a.toml")).isNotZero();

        assertThat(command.err()).contains("a.toml:2");
    }

    @Test
    void namesTheAtSignThatATypeLacks(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("a.toml"), "[coordinator]\ntype = \"Nats\"\n");
        CommandLine command = new CommandLine();

        assertThat(command.run(home, "config", "check", "--config=a.toml")).isNotZero();

        assertThat(command.err()).contains("did you mean coordinator.@type?");
    }
}
