package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.importing.MessageImport;
import dev.agora.core.mail.importing.MessageImport.Incoming;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Portions;
import dev.agora.core.security.NamedAccounts;
import dev.agora.core.store.row.StoredAccount;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Imports and exports one account's mail through the admin socket. A part is a message with its mailboxes, flags and
 * date; one without a date and flags names a mailbox only. The node opens no file that a request names. Safe for all
 * threads.
 */
final class MailTransfer {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int READ_TOGETHER = 64;
    /** An import looks after so many parts whether its account is still there. */
    private static final int LOOK_EVERY = 128;

    private final MessageImport.Target target;
    private final MailService mail;

    MailTransfer(MessageImport.Target target, MailService mail) {
        this.target = target;
        this.mail = mail;
    }

    /** {@code mail-import}: stores what comes until a part says {@code end}; items tell how far it is. */
    JsonNode take(JsonNode arguments, PartChannel parts) throws AdminException, IOException {
        StoredAccount account = AdminWrites.found(accounts().find(AdminHandler.required(arguments, "address")));
        byte[] chunk = new byte[CHUNK_BYTES];
        long taken = 0;
        try (MessageImport running = new MessageImport(target, account.id(), new Told(parts))) {
            for (JsonNode head = parts.require(); !head.has("end"); head = parts.require()) {
                if (++taken % LOOK_EVERY == 0) {
                    requireStill(account);
                }
                List<MailboxId> mailboxes = new ArrayList<>();
                for (JsonNode name : head.path("mailboxes")) {
                    running.mailbox(name.asText())
                            .filter(mailbox -> !mailboxes.contains(mailbox))
                            .ifPresent(mailboxes::add);
                }
                if (head.has("flags") && !mailboxes.isEmpty()) {
                    running.add(mailboxes, message(head, running.spool(), parts, chunk));
                }
            }
            running.finish();
        } catch (UncheckedIOException gone) {
            throw new IOException(Causes.words(gone), gone);
        }
        StoredAccount.Storage now = requireStill(account).storage();
        return now.quota() == 0 || now.octets() < now.quota()
                ? JSON.nullNode()
                : JSON.objectNode()
                        .put(
                                "warning",
                                account.address()
                                        + " has used up its quota, so it takes no new mail: raise that with 'agora account quota'");
    }

    private static Incoming message(JsonNode head, Spool spool, PartChannel parts, byte[] chunk) throws IOException {
        try {
            for (int count = parts.read(chunk); count >= 0; count = parts.read(chunk)) {
                spool.write(ByteBuffer.wrap(chunk), count);
            }
        } catch (IOException gone) {
            spool.close();
            throw gone;
        }
        List<String> flags = new ArrayList<>();
        head.path("flags").forEach(flag -> flags.add(flag.asText()));
        Optional<Instant> received = head.has("received")
                ? Optional.of(Instant.ofEpochMilli(head.path("received").asLong()))
                : Optional.empty();
        return new Incoming(spool, flags, received, head.path("source").asText());
    }

    /**
     * {@code mail-export}: gives all mailboxes, each before its messages. The client answers each mailbox with the UIDs that it has already.
     * A node without its cluster gives what it has, which may be the last copy, and says {@code unconfirmed}.
     */
    JsonNode give(JsonNode arguments, PartChannel parts) throws AdminException, IOException {
        String address = AdminHandler.required(arguments, "address");
        boolean isConfirmed = target.writer().catchUp();
        WriteResult<StoredAccount> found = accounts().findHere(address);
        StoredAccount account = AdminWrites.found(
                isConfirmed || found instanceof WriteResult.Done ? found : NamedAccounts.unconfirmed());
        List<MailboxInfo> mailboxes = mail.mailboxes(account.id());
        long messages = mailboxes.stream().mapToLong(MailboxInfo::messages).sum();
        parts.send(JSON.objectNode()
                .put("messages", messages)
                .put("account", account.id().value())
                .put("unconfirmed", !isConfirmed));
        for (MailboxInfo mailbox : mailboxes) {
            parts.send(JSON.objectNode().put("mailbox", mailbox.name()).put("uidValidity", mailbox.uidValidity()));
            if (!parts.require().path("want").asBoolean()) {
                continue;
            }
            UidSet present = readUids(parts);
            UidSet uids = mail.content(account.id(), mailbox.id())
                    .map(content -> content.uids())
                    .orElse(UidSet.EMPTY);
            parts.send(JSON.objectNode().put("present", uids.and(present).size()));
            try {
                Portions<MessageRow> rows = new Portions<>(READ_TOGETHER, some -> giveEach(some, parts));
                mail.messages(account.id(), mailbox.id(), uids.without(present), rows::add);
                rows.flush();
            } catch (UncheckedIOException gone) {
                throw new IOException("the reader is gone", gone);
            }
        }
        requireStill(account);
        return JSON.nullNode();
    }

    /** The mailboxes of a deleted account look empty, and each message for them is refused alone. */
    private StoredAccount requireStill(StoredAccount account) throws AdminException {
        return target.store()
                .read(reads -> reads.account(account.id()))
                .orElseThrow(() -> new AdminException(
                        "the account " + account.address() + " was deleted meanwhile, with all its mail"));
    }

    private static UidSet readUids(PartChannel parts) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        parts.readTo(text);
        return UidSet.parse(text.toString(StandardCharsets.US_ASCII));
    }

    private boolean giveEach(List<MessageRow> rows, PartChannel parts) {
        var bytes = mail.bytes(rows);
        for (int index = 0; index < rows.size(); index++) {
            giveOne(rows.get(index), bytes.get(index).intact(), parts);
        }
        return true;
    }

    private static void giveOne(MessageRow row, MessageRead read, PartChannel parts) {
        ObjectNode head = JSON.objectNode()
                .put("uid", row.uid().value())
                .put("received", row.internalDate().toEpochMilli());
        row.flags().forEach(head.putArray("flags")::add);
        try {
            switch (read) {
                case MessageRead.Found(MessageBytes bytes, var _) -> send(head, bytes, parts);
                case MessageRead.Gone _ -> {} // It was purged since the mailbox was read.
                case MessageRead.Unavailable(String text) -> parts.send(head.put("lacking", text));
            }
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private static void send(ObjectNode head, MessageBytes bytes, PartChannel parts) throws IOException {
        byte[] chunk = new byte[Math.min(CHUNK_BYTES, bytes.size())];
        parts.begin(head.put("octets", bytes.size()).put("regular", hasRegularLines(bytes, chunk)));
        for (int at = 0; at < bytes.size(); at += chunk.length) {
            int count = Math.min(chunk.length, bytes.size() - at);
            bytes.copy(at, chunk, 0, count);
            parts.write(chunk, 0, count);
        }
        parts.end();
    }

    /** Whether each CR stands before an LF and each LF behind a CR, so that lines may end in any way meanwhile. */
    private static boolean hasRegularLines(MessageBytes bytes, byte[] chunk) {
        boolean isBehindReturn = false;
        for (int at = 0; at < bytes.size(); at += chunk.length) {
            int count = Math.min(chunk.length, bytes.size() - at);
            bytes.copy(at, chunk, 0, count);
            for (int index = 0; index < count; index++) {
                byte octet = chunk[index];
                if (isBehindReturn != (octet == '\n')) {
                    return false;
                }
                isBehindReturn = octet == '\r';
            }
        }
        return !isBehindReturn;
    }

    private NamedAccounts accounts() {
        return new NamedAccounts(target.store(), target.writer());
    }
}
