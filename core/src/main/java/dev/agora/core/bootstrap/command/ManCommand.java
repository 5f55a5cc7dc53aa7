package dev.agora.core.bootstrap.command;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code agora man}: prints the manual page, which is made of the same descriptions as {@code --help}. The build of the archive runs it. */
@Command(name = "man", hidden = true, description = "Prints the manual page agora(1), for man -l.")
final class ManCommand extends Subcommand implements Runnable {
    private static final String HEAD = """
            .TH AGORA 1
            .SH NAME
            agora \\- a clustered mail core
            .SH SYNOPSIS
            .B agora
            .RI [ COMMAND ]
            .RI [ OPTIONS ]
            .SH DESCRIPTION
            Without a command it runs a node, and each setting is an option. The other commands speak to a node that runs on this machine, as root or as the node's user.
            .SH COMMANDS
            """;
    private static final String TAIL = """
            .SH SETTINGS
            .B agora config reference
            lists all of them,
            .B agora config sample
            prints a file with their defaults. Each can be given in such a file (\\-\\-config), in the environment (AGORA_CLUSTER_KEY for cluster.key), or as an option.
            .SH EXIT STATUS
            0 done; 1 it could not be done; 2 the arguments or settings are wrong; 3 the node takes no mail now; 4 something in the cluster is to be mended.
            .SH FILES
            The data of a node is in data.path. A command finds its node by \\-\\-data.path, \\-\\-config or AGORA_DATA_PATH, else it is the one below ./data or in /var/lib/agora.
            """;

    @Override
    public void run() {
        StringBuilder page = new StringBuilder(HEAD);
        describe(page, spec.root().commandLine());
        print(page + TAIL);
    }

    private static void describe(StringBuilder page, CommandLine above) {
        for (CommandLine command : above.getSubcommands().values()) {
            CommandSpec described = command.getCommandSpec();
            if (described.usageMessage().hidden()) {
                continue;
            }
            if (!(described.userObject() instanceof CommandGroup)) {
                page.append(".SS ").append(escaped(synopsis(described))).append('\n');
                page.append(text(described.usageMessage().description()));
                described.positionalParameters().forEach(parameter -> item(page, parameter.paramLabel(), parameter));
                described.options().stream()
                        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                        .sorted(Comparator.comparing(OptionSpec::longestName))
                        .forEach(option -> item(page, option(option), option));
            }
            describe(page, command);
        }
    }

    private static String synopsis(CommandSpec command) {
        return command.qualifiedName()
                + command.positionalParameters().stream()
                        .map(parameter -> " " + parameter.paramLabel())
                        .collect(Collectors.joining());
    }

    private static String option(OptionSpec option) {
        return String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
    }

    private static void item(StringBuilder page, String name, ArgSpec argument) {
        page.append(".TP\n.B ")
                .append(escaped(name))
                .append('\n')
                .append(text(Arrays.stream(argument.description())
                        .map(line -> line.replace("${DEFAULT-VALUE}", String.valueOf(argument.defaultValue())))
                        .toArray(String[]::new)));
    }

    private static String text(String[] lines) {
        return Arrays.stream(lines)
                .map(line -> String.format(Locale.ROOT, line))
                .flatMap(String::lines)
                .map(line -> escaped(line) + "\n")
                .collect(Collectors.joining(".br\n"));
    }

    /** A line that begins with a dot or a quote would be a command of troff. */
    private static String escaped(String line) {
        String plain = line.replace("\\", "\\e").replace("-", "\\-");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
