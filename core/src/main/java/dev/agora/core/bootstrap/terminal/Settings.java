package dev.agora.core.bootstrap.terminal;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.Origin;
import dev.agora.core.config.load.ConfigLoader;
import dev.agora.core.config.load.ConfigProblem;
import dev.agora.core.config.load.CoordinatorRules;
import dev.agora.core.config.load.LoadResult;
import dev.agora.core.node.StartChecks;
import dev.agora.core.node.coordinator.CoordinatorCheck;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Loads the settings for a command and tells the operator what is wrong with them. */
public final class Settings {
    private Settings() {}

    /** Loads; prints warnings. @throws CommandFailure with all problems */
    public static AgoraConfig load(List<String> arguments, Environment environment) {
        return require(read(arguments, environment, CoordinatorCheck.ofPlugins()), environment);
    }

    /** The same for a command that prints what follows from the settings; it also warns when none is given. */
    public static AgoraConfig loadToShow(List<String> arguments, Environment environment) {
        return require(readToShow(arguments, environment), environment);
    }

    /** Loads with other rules for the coordinator, and gives the warnings to {@code warn}. @throws CommandFailure with all problems */
    public static AgoraConfig load(
            List<String> arguments, Environment environment, CoordinatorRules coordinatorRules, Consumer<String> warn) {
        return require(read(arguments, environment, coordinatorRules), warn);
    }

    /** The settings of a result; prints warnings. @throws CommandFailure with all problems */
    public static AgoraConfig require(LoadResult result, Environment environment) {
        return require(result, warning -> environment.err().println("agora: warning: " + warning));
    }

    private static AgoraConfig require(LoadResult result, Consumer<String> warn) {
        result.warnings().forEach(warning -> warn.accept(warning.toString()));
        return switch (result) {
            case LoadResult.Loaded loaded -> loaded.config();
            case LoadResult.Problems wrong -> {
                String lines = String.join(
                        "\n  ", wrong.problems().stream().map(Object::toString).toList());
                throw new CommandFailure(
                        "the settings have " + wrong.problems().size()
                                + (wrong.problems().size() == 1 ? " problem" : " problems") + ":\n  " + lines,
                        ExitCode.USAGE);
            }
        };
    }

    /** What a start would find in these arguments, and in the files and directories that they name; prints nothing. */
    public static LoadResult check(List<String> arguments, Environment environment) {
        LoadResult result = readToShow(arguments, environment);
        if (!(result instanceof LoadResult.Loaded(AgoraConfig config, List<ConfigProblem> warnings))) {
            return result;
        }
        List<ConfigProblem> problems = StartChecks.problems(config).stream()
                .map(ConfigProblem::general)
                .toList();
        List<ConfigProblem> doubts = Stream.concat(warnings.stream(), CoordinatorCheck.ofPlugins().faults().stream())
                .toList();
        return problems.isEmpty() ? new LoadResult.Loaded(config, doubts) : new LoadResult.Problems(problems, doubts);
    }

    /** Other commands find a running node by themselves, so an operator may expect these to find its file. */
    private static LoadResult readToShow(List<String> arguments, Environment environment) {
        LoadResult result = read(arguments, environment, CoordinatorCheck.ofPlugins());
        if (result instanceof LoadResult.Loaded(AgoraConfig config, List<ConfigProblem> warnings)
                && config.effective().stream()
                        .allMatch(setting -> setting.origin().equals(Origin.DEFAULT))) {
            ConfigProblem hint = ConfigProblem.general(
                    "no setting is given, so all have their defaults; a node's file is read only when --config or AGORA_CONFIG names it");
            return new LoadResult.Loaded(
                    config, Stream.concat(warnings.stream(), Stream.of(hint)).toList());
        }
        return result;
    }

    private static LoadResult read(List<String> arguments, Environment environment, CoordinatorRules coordinatorRules) {
        return ConfigLoader.load(arguments, environment.variables(), environment.workingDirectory(), coordinatorRules);
    }
}
