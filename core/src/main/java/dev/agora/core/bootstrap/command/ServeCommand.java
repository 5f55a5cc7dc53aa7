package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import picocli.CommandLine.Command;

/** Describes {@code agora serve}; {@code Main} starts it before picocli sees the settings. */
@Command(
        name = "serve",
        description =
                "Runs a node. Options are the settings, as --KEY=VALUE or --KEY VALUE, and --config FILE (TOML or YAML);%n"
                        + "'agora config reference' lists them.")
final class ServeCommand implements Runnable {
    @Override
    public void run() {
        throw new CommandFailure("serve takes settings only", ExitCode.USAGE);
    }
}
