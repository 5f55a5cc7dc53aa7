package dev.agora.core.bootstrap.command;

import dev.agora.core.admin.ApiPage;
import dev.agora.core.bootstrap.terminal.Environment;
import picocli.CommandLine.Command;

/** {@code agora api}. */
@Command(
        name = "api",
        mixinStandardHelpOptions = true,
        description = "Prints the reference of the administration's API, Markdown.")
final class ApiCommand implements Runnable {
    private final Environment environment;

    ApiCommand(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void run() {
        NodeOptions.print(environment, ApiPage.render());
    }
}
