package dev.agora.core.bootstrap.command;

import dev.agora.core.admin.ApiPage;
import picocli.CommandLine.Command;

/** {@code agora api}. */
@Command(name = "api", description = "Prints the reference of the administration's API, Markdown.")
final class ApiCommand extends Subcommand implements Runnable {
    @Override
    public void run() {
        print(ApiPage.render());
    }
}
