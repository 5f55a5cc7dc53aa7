package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminClient;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.files.MailTarget;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Meter;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora export}. */
@Command(
        name = "export",
        customSynopsis = "agora export ADDRESS --maildir=DIR | --mbox=DIR",
        description =
                "Writes the mail of an account into files, with mailboxes, flags and dates; 'agora import' reads them.")
final class ExportCommand extends NodeCommand implements Runnable {
    private static final int CHUNK_BYTES = 64 * 1024;

    @Parameters(paramLabel = "ADDRESS", description = "The account, user@domain.")
    private String address = "";

    @Option(names = "--maildir", paramLabel = "DIR", description = "A new Maildir, with a folder for each mailbox.")
    private String maildir = "";

    @Option(
            names = "--mbox",
            paramLabel = "DIR",
            description = "A new directory with a file NAME.mbox for each mailbox.")
    private String mbox = "";

    ExportCommand(Environment environment) {
        super(environment);
    }

    @Override
    public void run() {
        if (maildir.isEmpty() == mbox.isEmpty()) {
            throw new CommandFailure("say where the mail goes: --maildir=DIR or --mbox=DIR", ExitCode.USAGE);
        }
        ImportCommand.requireAddress(address, "--maildir and --mbox");
        Path directory = environment.workingDirectory().resolve(mbox.isEmpty() ? maildir : mbox);
        List<String> lacking;
        long[] written = {0};
        try (PartChannel parts =
                node.transfer("x:Mail/export", NodeOptions.noArguments().put("address", address))) {
            JsonNode first = parts.require();
            if (first.has("error")) {
                JsonNode unusedResult = AdminClient.result(first);
            }
            try (MailTarget target = mbox.isEmpty() ? MailTarget.maildir(directory) : MailTarget.mbox(directory)) {
                lacking = write(
                        parts,
                        target,
                        Meter.of(environment, "messages", first.path("messages").asLong()),
                        written);
            }
            DurableFiles.syncTree(directory); // Whoever reads "written" may delete the account next.
        } catch (IOException | AdminException failed) {
            throw new CommandFailure(NodeOptions.reason(failed) + "; the export is not whole");
        }
        NodeOptions.print(
                environment,
                node.isJson()
                        ? NodeOptions.noArguments().put("written", written[0]).put("leftOut", lacking.size()) + "\n"
                        : address + ": " + written[0] + " messages written\n");
        if (!lacking.isEmpty()) {
            lacking.forEach(line -> environment.err().println("left out: " + line));
            throw new CommandFailure(lacking.size() + " left out, see above");
        }
    }

    /** Writes all; returns what was left out. */
    private static List<String> write(PartChannel parts, MailTarget target, Meter meter, long[] written)
            throws IOException, AdminException {
        List<String> lacking = new ArrayList<>();
        Collection<String> keywords = new TreeSet<>();
        byte[] chunk = new byte[CHUNK_BYTES];
        String mailbox = "";
        for (JsonNode part = parts.require(); !part.has("result"); part = parts.require()) {
            if (part.has("error")) {
                JsonNode unusedResult = AdminClient.result(part);
            } else if (part.has("mailbox")) {
                mailbox = part.path("mailbox").asText();
                target.mailbox(mailbox);
            } else if (part.has("lacking")) {
                lacking.add(
                        "a message in " + mailbox + ": " + part.path("lacking").asText());
            } else {
                target.begin(given(part));
                for (int count = parts.read(chunk); count >= 0; count = parts.read(chunk)) {
                    target.write(chunk, count);
                    meter.octets(count);
                }
                for (String keyword : target.end()) {
                    keywords.add(
                            "keyword " + keyword + " in " + mailbox + ": a Maildir has room for 26 in each folder");
                }
                meter.count(++written[0]);
                meter.reached(written[0]);
            }
        }
        meter.end();
        lacking.addAll(keywords);
        return lacking;
    }

    private static MailTarget.Given given(JsonNode part) {
        List<String> flags = new ArrayList<>();
        part.path("flags").forEach(flag -> flags.add(flag.asText()));
        return new MailTarget.Given(
                part.path("id").asText(),
                flags,
                Instant.ofEpochMilli(part.path("received").asLong()),
                part.path("regular").asBoolean());
    }
}
