package dev.agora.core.bootstrap.command;

import picocli.CommandLine.Mixin;

/** A subcommand that calls a running node, with the options that locate the node. Confined to the command. */
abstract class NodeCommand extends Subcommand {
    @Mixin
    final NodeOptions node = new NodeOptions();
}
