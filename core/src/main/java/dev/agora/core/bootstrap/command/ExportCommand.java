package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.files.MailTarget;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Meter;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora export}. */
@Command(
        name = "export",
        customSynopsis = "agora export ADDRESS --maildir=DIR | --mbox=DIR",
        description =
                "Writes the mail of an account into files, with mailboxes, flags and dates; 'agora import' reads them."
                        + " Run it again when it was interrupted, or to add new mail: nothing is written twice.")
final class ExportCommand extends NodeCommand implements Runnable {
    private static final int CHUNK_BYTES = 64 * 1024;

    @Parameters(paramLabel = "ADDRESS", description = "The account, user@domain.")
    private String address = "";

    @Option(names = "--maildir", paramLabel = "DIR", description = "A Maildir, with a folder for each mailbox.")
    private String maildir = "";

    @Option(names = "--mbox", paramLabel = "DIR", description = "A directory with a file NAME.mbox for each mailbox.")
    private String mbox = "";

    private final Set<String> leftOut = new HashSet<>();
    private long written;
    private long present;

    @Override
    public void run() {
        if (maildir.isEmpty() == mbox.isEmpty()) {
            throw new CommandFailure("say where the mail goes: --maildir=DIR or --mbox=DIR", ExitCode.USAGE);
        }
        ImportCommand.requireAddress(address);
        Path directory = environment().workingDirectory().resolve(mbox.isEmpty() ? maildir : mbox);
        boolean isUnconfirmed;
        try (PartChannel parts =
                node.transfer("x:Mail/export", NodeOptions.noArguments().put("address", address))) {
            JsonNode first = NodeOptions.next(parts);
            isUnconfirmed = first.path("unconfirmed").asBoolean();
            // The address may be another person's by the next export.
            String account =
                    address.toLowerCase(Locale.ROOT) + (first.has("account") ? " #" + first.path("account") : "");
            try (MailTarget target =
                    mbox.isEmpty() ? MailTarget.maildir(directory, account) : MailTarget.mbox(directory, account)) {
                write(
                        parts,
                        target,
                        Meter.of(
                                environment(),
                                "messages",
                                first.path("messages").asLong()));
                target.finish(); // Whoever reads "written" may delete the account next.
            }
        } catch (IOException | AdminException failed) {
            throw new CommandFailure(Causes.words(failed) + "; the export is not whole");
        }
        JsonNode counts = NodeOptions.noArguments()
                .put("written", written)
                .put("present", present)
                .put("leftOut", leftOut.size())
                .put("unconfirmed", isUnconfirmed);
        print(
                node.isJson()
                        ? counts + "\n"
                        : address + ": " + written + " messages written, " + present + " were there already\n");
        if (isUnconfirmed) {
            throw new CommandFailure(
                    "that is what this node has. It cannot confirm with the others that there is no newer mail;"
                            + " 'agora cluster status' says why. Run the export again when it can");
        }
        if (!leftOut.isEmpty()) {
            throw new CommandFailure(leftOut.size() + " left out, see above");
        }
    }

    private void write(PartChannel parts, MailTarget target, Meter meter) throws IOException, AdminException {
        byte[] chunk = new byte[CHUNK_BYTES];
        String mailbox = "";
        for (JsonNode part = NodeOptions.next(parts); !part.has("result"); part = NodeOptions.next(parts)) {
            if (part.has("mailbox")) {
                mailbox = part.path("mailbox").asText();
                switch (target.mailbox(mailbox, part.path("uidValidity").asLong())) {
                    case MailTarget.Place.Open(UidSet uids) -> askForAllBut(uids, parts);
                    case MailTarget.Place.Taken(String reason) -> {
                        leaveOut("mailbox " + mailbox + ": " + reason, meter);
                        parts.send(NodeOptions.noArguments().put("want", false));
                    }
                }
            } else if (part.has("present")) {
                present += part.path("present").asLong();
            } else if (part.has("lacking")) {
                leaveOut(
                        "UID " + part.path("uid") + " in " + mailbox + ": "
                                + part.path("lacking").asText(),
                        meter);
            } else {
                target.begin(given(part));
                for (int count = parts.read(chunk); count >= 0; count = parts.read(chunk)) {
                    target.write(chunk, count);
                    meter.octets(count);
                }
                for (String keyword : target.end()) {
                    leaveOut(
                            "keyword " + keyword + " in " + mailbox + ": a Maildir has room for 26 in each folder",
                            meter);
                }
                meter.count(++written);
                meter.reached(present + written);
            }
        }
        meter.end();
    }

    /** The UIDs go as the bytes of the part, because a set with many gaps is too long for its head. */
    private static void askForAllBut(UidSet uids, PartChannel parts) throws IOException {
        byte[] text = uids.toString().getBytes(StandardCharsets.US_ASCII);
        parts.begin(NodeOptions.noArguments().put("want", true));
        parts.write(text, 0, text.length);
        parts.end();
        parts.flush();
    }

    /** Tells it at once: after a kill, the next run does not meet the same message again. */
    private void leaveOut(String what, Meter meter) {
        if (leftOut.add(what)) {
            meter.say("left out: " + what);
        }
    }

    private static MailTarget.Given given(JsonNode part) {
        List<String> flags =
                part.path("flags").valueStream().map(JsonNode::asText).toList();
        return new MailTarget.Given(
                part.path("uid").asLong(),
                flags,
                Instant.ofEpochMilli(part.path("received").asLong()),
                part.path("regular").asBoolean());
    }
}
