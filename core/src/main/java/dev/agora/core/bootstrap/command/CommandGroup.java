package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;

/** A command that only holds subcommands. Called without one, it names them. Short ones are its methods, which picocli lists by name. */
abstract class CommandGroup extends Subcommand implements Runnable {
    @Override
    public void run() {
        throw new CommandFailure(
                "name one of " + String.join(", ", spec.subcommands().keySet()) + "; '" + spec.qualifiedName()
                        + " --help' shows how",
                ExitCode.USAGE);
    }
}
