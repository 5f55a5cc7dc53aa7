package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.config.EditedFile;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora certificate add|list|remove|renew}. */
@Command(name = "certificate", description = "Stores, lists and renews the certificates of the mail listeners.")
final class CertificateCommand extends CommandGroup {
    private static final long MOST_BYTES = 32 * 1024;
    private static final int FINGERPRINT_LETTERS = 16;

    private static String names(JsonNode certificate) {
        return StatusText.list(certificate.path("names"));
    }

    @Command(
            name = "add",
            description =
                    "Stores a certificate for all nodes, in place of those whose names it has too; they show it at once."
                            + " A node with tls.cert-path shows its own files while they are newer, unless only they are self-signed.")
    void add(
            @Mixin NodeOptions node,
            @Option(
                            names = "--cert",
                            required = true,
                            paramLabel = "FILE",
                            description = "The certificate and its chain in PEM.")
                    String chain,
            @Option(
                            names = "--key",
                            required = true,
                            paramLabel = "FILE",
                            description = "Its private key in PEM, not encrypted.")
                    String key) {
        ObjectNode arguments =
                NodeOptions.noArguments().put("chain", read("--cert", chain)).put("key", read("--key", key));
        node.call("x:Certificate/add", arguments, CertificateCommand::stored);
    }

    private String read(String option, String name) {
        if (name.contains("-----BEGIN")) {
            throw new CommandFailure(option + " takes the name of a file, not its text", ExitCode.USAGE);
        }
        Path file = environment().workingDirectory().resolve(name);
        try {
            if (Files.size(file) > MOST_BYTES) {
                throw new CommandFailure(
                        option + " " + file + " has " + Files.size(file) + " bytes, at most " + MOST_BYTES
                                + " are taken",
                        ExitCode.USAGE);
            }
            return EditedFile.read(file);
        } catch (IOException unreadable) {
            throw new CommandFailure(
                    option + " " + file + " cannot be read as text: " + Causes.words(unreadable), ExitCode.USAGE);
        }
    }

    private static String stored(JsonNode result) {
        return "stored the certificate for " + names(result) + ", valid until "
                + result.path("ends").asText() + "\n"
                + (result.path("shownHere").asBoolean()
                        ? ""
                        : "note: this node shows the files of tls.cert-path and tls.key-path instead\n")
                + StatusText.notes(result);
    }

    @Command(name = "list", description = "Lists what is stored, and which live node shows which certificate.")
    void list(@Mixin NodeOptions node) {
        node.list("x:Certificate/get", NodeOptions.noArguments().put("fresh", true), this::table);
    }

    private String table(JsonNode result) {
        TextTable table = new TextTable("NAMES", "EXPIRES", "RENEWED", "FINGERPRINT", "FROM", "SHOWN HERE", "NODES");
        StringBuilder problems = new StringBuilder();
        for (JsonNode certificate : result) {
            if (certificate.has("problem")) {
                problems.append(Colours.of(environment())
                                .bad(certificate.path("problem").asText()))
                        .append('\n');
                continue;
            }
            table.row(
                    names(certificate),
                    certificate.path("ends").asText(),
                    certificate.path("renews").asText("-"),
                    certificate.path("fingerprint").asText().substring(0, FINGERPRINT_LETTERS),
                    certificate.path("source").asText(),
                    shown(certificate),
                    StatusText.list(certificate.path("nodes")));
        }
        return table.text() + problems;
    }

    private static String shown(JsonNode certificate) {
        if (!certificate.path("shownHere").asBoolean()) {
            return "no";
        }
        return certificate.path("isDefault").asBoolean() ? "yes, by default" : "yes";
    }

    @Command(name = "remove", description = "Removes a stored certificate from all nodes.")
    void remove(
            @Mixin NodeOptions node,
            @Parameters(
                            paramLabel = "CERTIFICATE",
                            description = "One of its host names, or the beginning of its fingerprint.")
                    String certificate) {
        ObjectNode arguments = NodeOptions.noArguments().put("certificate", certificate);
        node.call(
                "x:Certificate/remove",
                arguments,
                removed -> "removed the certificate" + (removed.has("names") ? " for " + names(removed) : "") + "\n");
    }

    @Command(name = "renew", description = "Has the certificate of acme.names ordered now, whether or not it is time.")
    void renew(@Mixin NodeOptions node) {
        node.call(
                "x:Certificate/renew",
                asked -> "a certificate for " + names(asked)
                        + " is being ordered; 'agora certificate list' shows it in a minute, or why there is none\n");
    }
}
