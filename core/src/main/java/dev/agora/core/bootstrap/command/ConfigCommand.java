package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Settings;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.EffectiveSetting;
import dev.agora.core.config.keys.ReferencePage;
import dev.agora.core.config.keys.SampleFile;
import dev.agora.core.config.load.ConfigProblem;
import dev.agora.core.config.load.LoadResult;
import dev.agora.core.node.coordinator.CoordinatorListing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code agora config check|show|reference|sample|dns}. */
@Command(
        name = "config",
        description = "Checks and shows settings, prints their reference, a sample file and DNS records.",
        subcommands = {
            ConfigCommand.Check.class,
            ConfigCommand.Show.class,
            ConfigCommand.Reference.class,
            ConfigCommand.Sample.class,
            DnsCommand.class
        })
final class ConfigCommand extends CommandGroup {
    /** {@code config check}. */
    @Command(
            name = "check",
            description =
                    "Checks the settings that serve would take from the same options, and their certificates, keys and data directory.")
    static final class Check extends Subcommand implements Callable<Integer> {
        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Unmatched
        private List<String> settings = new ArrayList<>();

        @Override
        public Integer call() {
            LoadResult result = Settings.check(settings, environment());
            if (!json) {
                Settings.require(result, environment());
                print("the settings are valid\n");
                return ExitCode.OK;
            }
            return switch (result) {
                case LoadResult.Loaded loaded -> print(List.of(), loaded.warnings());
                case LoadResult.Problems wrong -> print(wrong.problems(), wrong.warnings());
            };
        }

        private int print(List<ConfigProblem> problems, List<ConfigProblem> warnings) {
            var report = JsonNodeFactory.instance.objectNode().put("valid", problems.isEmpty());
            report.set("problems", array(problems));
            report.set("warnings", array(warnings));
            print(report.toPrettyString() + "\n");
            return problems.isEmpty() ? ExitCode.OK : ExitCode.USAGE;
        }

        private static ArrayNode array(List<ConfigProblem> problems) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            for (ConfigProblem problem : problems) {
                array.addObject()
                        .put("where", problem.where())
                        .put("key", problem.key())
                        .put("value", problem.value())
                        .put("message", problem.message());
            }
            return array;
        }
    }

    /** {@code config show}. */
    @Command(name = "show", description = "Shows each setting in force and where it came from.")
    static final class Show extends Subcommand implements Runnable {
        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Unmatched
        private List<String> settings = new ArrayList<>();

        @Override
        public void run() {
            AgoraConfig config = Settings.loadToShow(settings, environment());
            TextTable table = new TextTable("KEY", "VALUE", "FROM");
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            for (EffectiveSetting setting :
                    CoordinatorListing.withoutSecrets(config.effective(), CoordinatorListing.find())) {
                table.row(
                        setting.name(),
                        setting.value().isEmpty() ? "-" : setting.value(),
                        setting.origin().toString());
                array.addObject()
                        .put("key", setting.name())
                        .put("value", setting.value())
                        .put("from", setting.origin().toString());
            }
            print(json ? array.toPrettyString() + "\n" : table.text());
        }
    }

    /** {@code config reference}. */
    @Command(name = "reference", description = "Prints the reference of all settings, Markdown.")
    static final class Reference extends Subcommand implements Runnable {
        @Override
        public void run() {
            print(ReferencePage.render());
        }
    }

    /** {@code config sample}. */
    @Command(name = "sample", description = "Prints a commented sample file, TOML.")
    static final class Sample extends Subcommand implements Runnable {
        @Override
        public void run() {
            print(SampleFile.render());
        }
    }
}
