package dev.agora.distribution.faults;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.distribution.LedgerMail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** An account that an operator has filled from a Maildir, and whose export must be that Maildir again. Confined to the operator's thread. */
record ImportedAccount(String address, Path maildir) {
    private static final List<String> FOLDERS = List.of("", ".Old", ".Old.Letters");
    private static final List<String> FLAGS = List.of("", "S", "FS", "RS");
    private static final int LARGE_EACH = 50;

    /** Adds a new account and imports that many messages. */
    static ImportedAccount create(Operator operator, int messages) throws IOException {
        String name = operator.newName("imported");
        ImportedAccount account = new ImportedAccount(name + "@agora.example", operator.file(name));
        for (int number = 0; number < messages; number++) {
            Path folder = account.maildir
                    .resolve(FOLDERS.get(number % FOLDERS.size()))
                    .resolve("cur");
            int filler = number % LARGE_EACH == 0 ? Mta.LARGE_CHARACTERS : number % 2 * Mta.USUAL_CHARACTERS;
            Files.writeString(
                    Files.createDirectories(folder).resolve(number + ":2," + FLAGS.get(number % FLAGS.size())),
                    new LedgerMail(name, number, account.address, filler).text());
        }
        operator.insistUnless("exists already", "account", "add", account.address, "--password-stdin");
        operator.insist("import", account.address, "--maildir=" + account.maildir);
        return account;
    }

    /** Exports the account and deletes it. Throws when the export differs from what was imported; then both Maildirs stay. */
    void exportAndDelete(Operator operator) throws IOException {
        Path exported = Path.of(maildir + "-exported");
        operator.insist("export", address, "--maildir=" + exported);
        List<String> given = messages(maildir);
        List<String> taken = messages(exported);
        if (!given.equals(taken)) {
            throw new IOException("the " + taken.size() + " messages of " + exported + " are not the " + given.size()
                    + " that were imported");
        }
        operator.insistUnless("no account", "account", "delete", address, "--yes");
        DurableFiles.deleteTree(maildir);
        DurableFiles.deleteTree(exported);
    }

    /** Folder, flags and text of each message. */
    private static List<String> messages(Path maildir) throws IOException {
        List<String> messages = new ArrayList<>();
        for (Path file : Disks.find(maildir, Pattern.compile(".*cur/.*"))) {
            messages.add(maildir.relativize(file).toString().replaceFirst("cur/.*:2,", " ") + " "
                    + Files.readString(file).replace("\r", ""));
        }
        return messages.stream().sorted().toList();
    }
}
