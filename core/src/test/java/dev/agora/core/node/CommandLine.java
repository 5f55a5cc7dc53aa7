package dev.agora.core.node;

import dev.agora.core.bootstrap.Main;
import dev.agora.core.bootstrap.terminal.Environment;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** {@code bin/agora} as tests type it, in this process; starts no node. */
public final class CommandLine {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /** Runs a command in a directory; returns its exit code. */
    public int run(Path directory, String... arguments) {
        out.reset();
        err.reset();
        Environment environment = new Environment(
                Map.of(),
                directory,
                InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
        return Main.run(arguments, environment, config -> {
            throw new IllegalStateException("no node is started here");
        });
    }

    /** What the last command printed. */
    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** What it said on standard error. */
    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
