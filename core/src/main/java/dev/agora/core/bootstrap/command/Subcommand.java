package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.OutputClosedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command below {@link AgoraCommand}, from which it takes its environment. Picocli makes it. Confined to the command. */
@Command(mixinStandardHelpOptions = true)
abstract class Subcommand {
    @Spec
    CommandSpec spec = CommandSpec.create();

    Environment environment() {
        return ((AgoraCommand) spec.root().userObject()).environment();
    }

    /** Prints at once. @throws OutputClosedException when what reads the output has gone */
    void print(String text) {
        environment().out().print(text);
        if (environment().out().checkError()) {
            throw new OutputClosedException();
        }
    }
}
