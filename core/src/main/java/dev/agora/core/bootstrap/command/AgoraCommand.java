package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.OutputClosedException;
import dev.agora.core.model.Release;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ScopeType;

/** The root of the command line, which holds the environment of all commands. */
@Command(
        name = "agora",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        version = "agora " + Release.VERSION,
        synopsisSubcommandLabel = "[COMMAND]",
        description = "A clustered mail core. Without a command it serves, and each setting is an option:%n"
                + "  agora --cluster.key=env:KEY --cluster.seed-nodes=10.0.0.2 --cluster.advertise-addr=10.0.0.1")
public record AgoraCommand(Environment environment) implements Runnable {
    private static final List<Class<?>> COMMANDS = List.of(
            ServeCommand.class,
            AccountCommand.class,
            AddressCommand.class,
            CertificateCommand.class,
            ClusterCommand.class,
            CoordinatorCommand.class,
            EventsCommand.class,
            ImportCommand.class,
            ExportCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            ConfigCommand.class,
            UiCommand.class,
            WaitCommand.class,
            CompletionCommand.class,
            ManCommand.class,
            ApiCommand.class);

    /** The commands that tell of all others. */
    private static final Set<Class<?>> SURVEYS = Set.of(CompletionCommand.class, ManCommand.class);

    /** The parser for a line that begins with this word. Where that names a command, it knows only that one: picocli takes long to read them all. */
    public CommandLine parser(String firstWord) {
        List<Class<?>> named = COMMANDS.stream()
                .filter(command -> !SURVEYS.contains(command))
                .filter(command -> command.getAnnotation(Command.class).name().equals(firstWord))
                .toList();
        CommandLine parser = new CommandLine(this);
        for (Class<?> command : named.isEmpty() ? COMMANDS : named) {
            parser.addSubcommand(command);
        }
        return parser;
    }

    static AgoraCommand of(CommandSpec below) {
        return (AgoraCommand) below.root().userObject();
    }

    /** Prints at once. @throws OutputClosedException when what reads the output has gone */
    void print(String text) {
        environment.out().print(text);
        if (environment.out().checkError()) {
            throw new OutputClosedException();
        }
    }

    @Override
    public void run() {
        throw new CommandFailure("name a command; 'agora --help' lists them", ExitCode.USAGE);
    }
}
