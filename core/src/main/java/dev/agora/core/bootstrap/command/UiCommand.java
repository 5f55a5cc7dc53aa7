package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agora ui}: signs an administrator in to the web interface, by a link that works once. */
@Command(
        name = "ui",
        description =
                "Prints a link that opens the web interface of this node and signs in; it works once, within a minute.")
final class UiCommand extends NodeCommand implements Runnable {
    @Parameters(
            arity = "0..1",
            paramLabel = "ADDRESS",
            description = "The account to sign in; the first administrator when absent.")
    private String address = "";

    @Override
    public void run() {
        node.call("x:Account/signIn", NodeOptions.noArguments().put("address", address), UiCommand::words);
    }

    private static String words(JsonNode link) {
        URI url = URI.create(link.path("url").asText());
        String host = String.valueOf(url.getHost());
        boolean isLocal = host.startsWith("127.") || host.equals("[::1]") || host.equals("localhost");
        String tunnel = "\nFrom another machine, first:  ssh -L " + url.getPort() + ":" + url.getAuthority()
                + " THIS-MACHINE\n";
        return url + "\n" + (isLocal ? tunnel : "");
    }
}
