package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;

/** A command that only holds subcommands. Called without one, it names them. */
abstract class CommandGroup extends Subcommand implements Runnable {
    @Override
    public void run() {
        throw new CommandFailure(
                "name one of " + String.join(", ", spec.subcommands().keySet()) + "; '" + spec.qualifiedName()
                        + " --help' shows how",
                ExitCode.USAGE);
    }
}
