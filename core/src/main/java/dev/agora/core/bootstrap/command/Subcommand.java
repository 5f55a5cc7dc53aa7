package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.Environment;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command below {@link AgoraCommand}, from which it takes its environment. Picocli makes it. Confined to the command. */
abstract class Subcommand {
    @Spec
    CommandSpec spec = CommandSpec.create();

    Environment environment() {
        return AgoraCommand.of(spec).environment();
    }

    void print(String text) {
        AgoraCommand.of(spec).print(text);
    }
}
