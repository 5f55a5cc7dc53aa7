package dev.agora.core.search;

import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.model.AccountId;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredEmail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.util.ThreadInterruptedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes a message so that a bug in the reader of mail costs only that message's words. All replicas index all mail, and again after each start, so one
 * message could otherwise keep the cluster down. A file counts the attempts that did not end. Confined to the index's lane. See ADR 88.
 */
final class Quarantine {
    private static final Logger log = LoggerFactory.getLogger(Quarantine.class);
    private static final MessageText NO_TEXT = new MessageText("", "", "", "", "", "", "");

    /** The node may have been killed for another reason once. */
    private static final int MOST_ATTEMPTS = 2;

    /** For a smaller message the file would be much of the work. */
    private static final int LEAST_OCTETS = 16 * 1024;

    private final Path folder;
    private final Store store;

    /** Keeps its files in the folder of the index. */
    Quarantine(Path folder, Store store) {
        this.folder = folder;
        this.store = store;
    }

    /** Puts a message in; without words if it cannot be read, or the node has ended twice while it was. */
    void put(WordIndex index, AccountId account, StoredEmail email, MessageBytes bytes) throws IOException {
        if (bytes.size() < LEAST_OCTETS) {
            read(index, account, email, bytes, Optional.empty());
            return;
        }
        Path attempts = folder.resolve("attempts-" + email.content().blob());
        if (attempts.toFile().length() >= MOST_ATTEMPTS) {
            log.error(
                    "message {} of account {} is not searched: this node ended twice while it read it. Please report that; to try again, stop the node and remove {}",
                    email.id(),
                    account,
                    folder);
            index.put(account, email.id(), email.content().received(), Optional.of(NO_TEXT));
            return;
        }
        // With the parts from its summary, no attachment is read.
        Optional<EncodedSummary> summary = store.read(reads -> reads.messages(account)
                .summaries(List.of(email), StoredEmail::id, _ -> email.content().header())
                .getFirst());
        try {
            Files.write(attempts, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            read(index, account, email, bytes, summary);
        } finally {
            Files.deleteIfExists(attempts);
        }
    }

    private static void read(
            WordIndex index, AccountId account, StoredEmail email, MessageBytes bytes, Optional<EncodedSummary> summary)
            throws IOException {
        try {
            MimePart message = summary.flatMap(EncodedSummary::structure)
                    .map(parts -> new MimePart(bytes, parts))
                    .orElseGet(() -> MimePart.of(bytes));
            index.put(account, email.id(), email.content().received(), Optional.of(MessageText.of(message)));
        } catch (RuntimeException | StackOverflowError bug) {
            if (!index.isOpen() || bug instanceof ThreadInterruptedException) {
                throw bug;
            }
            log.error("message {} of account {} is not searched; please report this", email.id(), account, bug);
            index.put(account, email.id(), email.content().received(), Optional.of(NO_TEXT));
        }
    }
}
