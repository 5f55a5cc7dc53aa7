package dev.agora.core.bootstrap.command;

import java.util.Comparator;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code agora completion}: has a shell complete the names of commands and options. */
@Command(
        name = "completion",
        description = {
            "Prints what has a shell complete commands and options. To be put where the shell reads it at its start:",
            "  bash, zsh   source <(agora completion bash)",
            "  fish        agora completion fish | source"
        })
final class CompletionCommand extends Subcommand implements Runnable {
    private static final String NAME = "agora";

    @Parameters(paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.bash;

    /** The supported shells, named as users type them. */
    private enum Shell {
        bash,
        zsh,
        fish
    }

    @Override
    public void run() {
        CommandLine root = spec.root().commandLine();
        print(
                switch (shell) {
                    case bash, zsh -> AutoComplete.bash(NAME, root);
                    case fish -> fish(root);
                });
    }

    private static String fish(CommandLine root) {
        StringBuilder script = new StringBuilder("""
                # Whether these commands, and no others, are typed so far.
                function __agora_at
                    set -l words (commandline -opc)
                    test "$(string match -v -- '-*' $words[2..])" = "$argv"
                end
                complete -c agora -f
                """);
        fish(script, root, "");
        return script.toString();
    }

    private static void fish(StringBuilder script, CommandLine command, String path) {
        String here = "complete -c agora -n '__agora_at" + path + "' ";
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .forEach(option -> script.append(here)
                        .append("-l ")
                        .append(option.longestName().substring(2))
                        .append(option.arity().max() > 0 ? " -r" : "")
                        .append(said(option.description()))
                        .append('\n'));
        command.getSubcommands().forEach((name, below) -> {
            if (below.getCommandSpec().usageMessage().hidden()) {
                return;
            }
            script.append(here)
                    .append("-a ")
                    .append(name)
                    .append(said(below.getCommandSpec().usageMessage().description()))
                    .append('\n');
            fish(script, below, path + " " + name);
        });
    }

    /** The first sentence, as fish shows it beside a word. */
    private static String said(String[] description) {
        if (description.length == 0) {
            return "";
        }
        String first =
                String.format(Locale.ROOT, description[0]).lines().findFirst().orElse("");
        return " -d '" + first.replaceFirst("\\. .*", "").replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
