package dev.agora.core.bootstrap.terminal;

import java.io.Console;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A command's environment: variables, working directory, the three streams, and whether they are a terminal. */
public record Environment(
        Map<String, String> variables,
        Path workingDirectory,
        InputStream in,
        PrintStream out,
        PrintStream err,
        boolean isTerminal) {
    /** This process's own. */
    public static Environment ofProcess() {
        boolean isTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        return new Environment(
                System.getenv(), Path.of("").toAbsolutePath(), System.in, System.out, System.err, isTerminal);
    }
}
