package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.Environment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A subcommand that calls a running node, with the options that locate the node. Confined to the command. */
@Command(mixinStandardHelpOptions = true)
abstract class NodeCommand {
    final Environment environment;

    @Mixin
    final NodeOptions node;

    NodeCommand(Environment environment) {
        this.environment = environment;
        this.node = new NodeOptions(environment);
    }
}
