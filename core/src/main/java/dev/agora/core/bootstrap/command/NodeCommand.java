package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.Environment;
import picocli.CommandLine.Mixin;

/** A subcommand that calls a running node, with the options that locate the node. Confined to the command. */
abstract class NodeCommand {
    final Environment environment;

    @Mixin
    NodeOptions node = new NodeOptions();

    NodeCommand(Environment environment) {
        this.environment = environment;
    }
}
