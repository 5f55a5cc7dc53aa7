package dev.agora.core.bootstrap.command;

import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.files.MailSource;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Meter;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora import}. */
@Command(
        name = "import",
        customSynopsis = {"agora import ADDRESS --maildir=DIR | --mbox=FILE [--into=MAILBOX]", "agora import DIRECTORY"
        },
        description = {
            "With an address: stores the mail of a Maildir or an mbox file in that account, with mailboxes, flags and dates. The files are read"
                    + " by this command, as you.",
            "With a directory: imports accounts, mailboxes, mail with flags and dates, and blocked addresses from a data directory that no"
                    + " node uses: one that was set aside, another cluster's, or a copy. The node reads it.",
            "Run either again when it was interrupted: nothing is stored twice."
        })
final class ImportCommand extends NodeCommand implements Runnable {
    @Parameters(
            paramLabel = "ADDRESS | DIRECTORY",
            description = "The account that gets the mail; or a data directory on the machine of the node.")
    private String subject = "";

    @Option(names = "--maildir", paramLabel = "DIR", description = "A Maildir with its folders.")
    private String maildir = "";

    @Option(
            names = "--mbox",
            paramLabel = "FILE",
            description = "An mbox file, also Google Takeout's; or a directory of such files, one a mailbox.")
    private String mbox = "";

    @Option(names = "--into", paramLabel = "MAILBOX", description = "Takes the place of INBOX; folders go below it.")
    private String into = "";

    @Override
    public void run() {
        if (maildir.isEmpty() && mbox.isEmpty()) {
            importDirectory();
            return;
        }
        if (!maildir.isEmpty() && !mbox.isEmpty()) {
            throw new CommandFailure(
                    "give --maildir or --mbox, not both; run the command once for each", ExitCode.USAGE);
        }
        requireAddress(subject);
        MailSource source = source();
        MailUpload.Outcome outcome;
        try (PartChannel parts =
                node.transfer("x:Mail/import", NodeOptions.noArguments().put("address", subject))) {
            outcome = new MailUpload(parts, into, Meter.of(environment(), "messages", source.units())).run(source);
        } catch (IOException failed) {
            throw new CommandFailure(Causes.words(failed));
        }
        print(node.isJson() ? outcome.json() + "\n" : subject + ": " + outcome.words() + "\n");
        if (outcome.leftOut() > 0) {
            throw new CommandFailure(outcome.leftOut() + " left out, see above; all others are stored");
        }
    }

    /** Refuses what is no address, in words that say what the options are for. */
    static void requireAddress(String subject) {
        boolean isPath = subject.startsWith("/")
                || subject.startsWith(".")
                || subject.lastIndexOf('/') > subject.lastIndexOf('@');
        if (subject.indexOf('@') < 1 || isPath) {
            throw new CommandFailure(
                    "'" + subject + "' is no address: --maildir and --mbox go with the account, user@domain",
                    ExitCode.USAGE);
        }
    }

    private MailSource source() {
        Path home = environment().workingDirectory();
        try {
            return mbox.isEmpty() ? MailSource.maildir(home.resolve(maildir)) : MailSource.mbox(home.resolve(mbox));
        } catch (IOException unreadable) {
            throw new CommandFailure(Causes.words(unreadable));
        }
    }

    private void importDirectory() {
        Path path = environment()
                .workingDirectory()
                .resolve(subject)
                .toAbsolutePath()
                .normalize();
        if (!into.isEmpty()
                || (subject.indexOf('@') > 0
                        && subject.indexOf('/') < 0
                        && !path.toFile().exists())) {
            throw new CommandFailure(
                    "say where the mail of '" + subject + "' is: --maildir=DIR or --mbox=FILE", ExitCode.USAGE);
        }
        try (PartChannel parts =
                node.transfer("x:Replica/import", NodeOptions.noArguments().put("directory", path.toString()))) {
            ImportReport.read(parts, environment()).print(path, this);
        } catch (IOException | AdminException failed) {
            throw new CommandFailure(Causes.words(failed));
        }
    }
}
