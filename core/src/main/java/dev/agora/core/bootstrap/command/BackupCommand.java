package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.backup.BackupDirectory;
import dev.agora.core.bootstrap.backup.BackupLock;
import dev.agora.core.bootstrap.backup.BackupWriter;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Meter;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora backup} and {@code agora backup verify}. */
@Command(
        name = "backup",
        description =
                "Writes a backup of the running cluster, as of one moment: accounts, passwords, mail, blocked addresses and the"
                        + " certificate. Into a directory with a backup only what is new is copied; the former one stays whole until the new"
                        + " one is.",
        subcommands = BackupCommand.Verify.class)
final class BackupCommand extends NodeCommand implements Runnable {
    private static final int CHUNK_BYTES = 64 * 1024;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "Where the backup is, or will be; guard it like the mail itself.")
    private String directory = "";

    @Override
    public void run() {
        if (directory.isEmpty()) {
            throw new CommandFailure("name a directory: 'agora backup DIR', 'agora backup verify DIR'", ExitCode.USAGE);
        }
        Path path = environment().workingDirectory().resolve(directory).normalize();
        ObjectNode outcome;
        BackupDirectory backup = new BackupDirectory(path);
        try (PartChannel parts = node.transfer("x:Backup/create", arguments(backup))) {
            outcome = write(parts, backup);
        } catch (BackupWriter.LeftoverException left) {
            throw new CommandFailure("the new backup in " + path
                    + " is whole, but files of the former one remain; remove them by hand: " + Causes.words(left));
        } catch (BackupWriter.DoubtException unknown) {
            throw new CommandFailure(Causes.words(unknown));
        } catch (IOException | AdminException failed) {
            throw new CommandFailure(
                    Causes.words(failed) + "; no new backup was made, a former one in " + path + " is as it was");
        }
        print(
                node.isJson()
                        ? outcome + "\n"
                        : path + ": cluster " + outcome.path("cluster").asText() + " at entry "
                                + outcome.path("entry").asText() + ", "
                                + outcome.path("files").asText() + " files, "
                                + outcome.path("copied").asText() + " of them copied\n");
        long lacking = outcome.path("lacking").asLong();
        if (outcome.has(BackupDirectory.UNCONFIRMED)) {
            throw new CommandFailure("that is what this node has"
                    + (lacking > 0 ? ", but for " + lacking + " messages that it cannot read" : "")
                    + ". It cannot confirm with the others that there is no newer mail; 'agora cluster status' says why."
                    + " Keep your former backup too");
        }
        if (lacking > 0) {
            throw new CommandFailure(lacking
                    + " messages are lost or damaged on all nodes, and may not be in the backup;"
                    + " see 'agora cluster verify'");
        }
    }

    /** Tells the node which backup would be replaced. */
    private static ObjectNode arguments(BackupDirectory backup) throws IOException {
        ObjectNode arguments = NodeOptions.noArguments();
        if (backup.holdsOne()) {
            backup.label().forEach(arguments.putObject("former")::put);
        }
        return arguments;
    }

    private ObjectNode write(PartChannel parts, BackupDirectory directory) throws IOException, AdminException {
        JsonNode label = NodeOptions.next(parts);
        Map<String, String> words = new TreeMap<>();
        label.properties()
                .forEach(entry -> words.put(entry.getKey(), entry.getValue().asText()));
        long files = 0;
        long copied = 0;
        long lacking = 0;
        Meter meter = Meter.of(environment(), "files", 0);
        try (BackupWriter writer = new BackupWriter(directory, words)) {
            JsonNode offer = NodeOptions.next(parts);
            for (; !offer.has("result"); offer = NodeOptions.next(parts)) {
                BackupWriter.Offer file = new BackupWriter.Offer(
                        offer.path("file").asText(),
                        offer.path("octets").asLong(),
                        offer.path("modified").asLong());
                boolean isWanted = !writer.has(file);
                parts.send(NodeOptions.noArguments().put("want", isWanted));
                if (isWanted) {
                    JsonNode unusedHead = NodeOptions.next(parts);
                    if (!writer.write(file, output -> copy(parts, output, meter))) {
                        lacking++;
                        continue;
                    }
                    copied++;
                }
                meter.count(++files);
            }
            int unreadable = offer.at("/result/unreadable").asInt();
            if (offer.at("/result/copiedDamage").asBoolean() && writer.replacesOne()) {
                throw new IOException(
                        unreadable
                                + " messages are damaged on all nodes, and the former backup may have them: repair them from it by 'agora restore', or back up into a new directory");
            }
            lacking += unreadable;
            writer.lacks(lacking);
            writer.commit();
        }
        meter.end();
        return ((ObjectNode) label).put("files", files).put("copied", copied).put("lacking", lacking);
    }

    private static void copy(PartChannel parts, OutputStream output, Meter meter) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int count = parts.read(chunk); count >= 0; count = parts.read(chunk)) {
            output.write(chunk, 0, count);
            meter.octets(count);
        }
    }

    /** {@code agora backup verify}. */
    @Command(
            name = "verify",
            description =
                    "Reads all files of a backup and compares their checksums. Needs no node; 'sha256sum -c SHA256SUMS' compares them too.")
    static final class Verify extends Subcommand implements Runnable {
        @Parameters(paramLabel = "DIR", description = "The directory of the backup.")
        private String directory = "";

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public void run() {
            Path path = environment().workingDirectory().resolve(directory).normalize();
            BackupDirectory backup = new BackupDirectory(path);
            List<String> problems = new ArrayList<>();
            long[] files = {0};
            Meter meter = Meter.of(environment(), "files", 0);
            try (var _ = BackupLock.forReading(path)) {
                Map<String, String> label = backup.label();
                backup.checkList().ifPresent(problems::add);
                backup.checkOwnSum().ifPresent(problems::add);
                backup.each((name, digest) -> {
                    try {
                        backup.read(name, digest, (bytes, count) -> meter.octets(count))
                                .ifPresent(problems::add);
                    } catch (IOException unreadable) {
                        problems.add(Causes.words(unreadable));
                    }

                    meter.count(++files[0]);
                });
                meter.end();
                long lacking = backup.lacking();
                ObjectNode report = NodeOptions.noArguments()
                        .put("cluster", label.get("cluster"))
                        .put("entry", label.get("entry"))
                        .put("made", label.get("made"))
                        .put("files", files[0])
                        .put("lacking", lacking)
                        .put(BackupDirectory.UNCONFIRMED, label.containsKey(BackupDirectory.UNCONFIRMED));
                problems.forEach(report.putArray("problems")::add);
                String words = path + ": cluster " + label.get("cluster") + " at entry " + label.get("entry")
                        + (label.containsKey("made") ? " of " + label.get("made") : "") + ", "
                        + files[0] + " files, " + (problems.isEmpty() ? "all whole" : problems.size() + " not whole")
                        + (lacking > 0 ? "; it may lack " + lacking + " messages, so keep an older backup" : "")
                        + (label.containsKey(BackupDirectory.UNCONFIRMED)
                                ? "; made without a majority, so it may lack the newest mail"
                                : "");
                print((json ? report.toPrettyString() : words) + "\n");
            } catch (IOException unreadable) {
                throw new CommandFailure(Causes.words(unreadable));
            }
            if (!problems.isEmpty()) {
                problems.forEach(environment().err()::println);
                throw new CommandFailure("the backup is damaged: make a new one into an empty directory");
            }
        }
    }
}
