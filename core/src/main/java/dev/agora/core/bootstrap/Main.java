package dev.agora.core.bootstrap;

import dev.agora.core.bootstrap.command.AgoraCommand;
import dev.agora.core.bootstrap.command.NodeFinder;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.OutputClosedException;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.node.NodeAssembly;
import dev.agora.core.node.RunningNode;
import dev.agora.core.runtime.CarrierWatch;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.PosixProcess;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine;

/**
 * The program. Without a subcommand it serves, and all arguments are settings: {@code agora --cluster.key=… --rpc-port 7911}.
 */
public final class Main {
    private static final Set<String> ROOT_OPTIONS = Set.of("--help", "-h", "--version", "-V");

    private Main() {}

    /** Runs the command of this process and ends it; {@code more} are subcommands of other modules, annotated for picocli. */
    public static void execute(String[] args, Object... more) {
        // Some locales would format keys and DNS records with other digits.
        // With the root locale, Bouncy Castle would list all others to find English.
        Locale.setDefault(Locale.ENGLISH);
        Environment environment = Environment.ofProcess();
        String[] arguments = HiddenArguments.restore(args, environment.variables());
        System.exit(run(arguments, environment, Main::start, more));
    }

    private static RunningNode start(AgoraConfig config) throws Exception {
        PosixProcess.keepNewFilesPrivate();
        Hangup.outlive();
        CarrierWatch.start();
        return NodeAssembly.start(config);
    }

    /** Runs a command and returns its exit code; {@code more} are as for {@link #execute}. */
    public static int run(String[] args, Environment environment, NodeStarter starter, Object... more) {
        if (args.length == 0 && !isConfigured(environment)) {
            return run(new String[] {"--help"}, environment, starter, more);
        }
        if (serves(args)) {
            List<String> settings = Arrays.asList(args);
            return new Serving(environment, starter)
                    .run(args.length > 0 && args[0].equals("serve") ? settings.subList(1, settings.size()) : settings);
        }
        CommandLine commandLine = new AgoraCommand(environment).parser(args[0]);
        for (Object command : more) {
            commandLine.addSubcommand(command);
        }
        commandLine.setExpandAtFiles(false); // "@example.org" is a text, not the name of a file with arguments.
        commandLine.setOut(new PrintWriter(environment.out(), true, StandardCharsets.UTF_8));
        commandLine.setErr(new PrintWriter(environment.err(), true, StandardCharsets.UTF_8));
        commandLine.setParameterExceptionHandler((wrong, arguments) -> {
            environment
                    .err()
                    .println("agora: "
                            + HiddenArguments.hide(String.valueOf(wrong.getMessage()), environment.variables())
                            + nearest(wrong) + " ('"
                            + wrong.getCommandLine().getCommandSpec().qualifiedName() + " --help' shows how)");
            return ExitCode.USAGE;
        });
        commandLine.setExecutionExceptionHandler((failed, command, parsed) -> {
            if (failed instanceof OutputClosedException) {
                return ExitCode.OUTPUT_CLOSED;
            }
            String reason = Causes.words(failed);
            // It may name a user's file, and a terminal obeys control characters.
            environment.err().println("agora: " + reason.replaceAll("[\\p{Cc}&&[^\\n]]", "?"));
            return failed instanceof CommandFailure failure ? failure.exitCode() : ExitCode.FAILURE;
        });
        commandLine.setExecutionStrategy(parsed -> {
            requireValues(parsed);
            return new CommandLine.RunLast().execute(parsed);
        });
        return commandLine.execute(args);
    }

    /** An empty value mostly comes from a variable that is not set. Taken for absent, it would send a command to another node, or block for ever. */
    private static void requireValues(CommandLine.ParseResult parsed) {
        for (var option : parsed.matchedOptions()) {
            if (option.originalStringValues().contains("")
                    && !option.longestName().equals("--reason")) {
                throw new CommandLine.ParameterException(
                        parsed.commandSpec().commandLine(),
                        option.longestName() + " is empty: give a value, or leave the option out");
            }
        }
        parsed.subcommands().forEach(Main::requireValues);
    }

    /** Whether anything says which node this is to be: a variable with a setting, or the data of one that ran here. */
    private static boolean isConfigured(Environment environment) {
        return environment.variables().keySet().stream()
                        .filter(name -> !name.equals("AGORA_HOME") && !name.startsWith("AGORA_JAVA_"))
                        .anyMatch(name -> name.startsWith("AGORA_"))
                || new NodeFinder(environment).hasRunHere();
    }

    private static String nearest(CommandLine.ParameterException wrong) {
        List<String> names =
                wrong instanceof CommandLine.UnmatchedArgumentException unknown ? unknown.getSuggestions() : List.of();
        return names.isEmpty() ? "" : "; did you mean " + String.join(" or ", names) + "?";
    }

    /** Settings may have any value, also the name of a subcommand: so serving is told from the first argument alone. */
    private static boolean serves(String[] args) {
        if (args.length == 0) {
            return true;
        }
        boolean help = args.length > 1 && ROOT_OPTIONS.contains(args[1]);
        return args[0].equals("serve") ? !help : args[0].startsWith("-") && !ROOT_OPTIONS.contains(args[0]);
    }
}
