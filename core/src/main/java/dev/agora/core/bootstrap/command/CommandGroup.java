package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only holds subcommands. Called without one, it names them. */
@Command(mixinStandardHelpOptions = true)
abstract class CommandGroup implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new CommandFailure(
                "name one of " + String.join(", ", spec.subcommands().keySet()) + "; '" + spec.qualifiedName()
                        + " --help' shows how",
                ExitCode.USAGE);
    }
}
