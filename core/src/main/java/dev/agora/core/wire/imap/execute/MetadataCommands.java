package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.Metadata;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.MailboxId;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.encode.MetadataWriter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * GETMETADATA and SETMETADATA (RFC 5464). Entries without a mailbox are the user's own; of those that all users would share there are none, and
 * no client may set them.
 */
final class MetadataCommands {
    private final Client client;

    MetadataCommands(Client client) {
        this.client = client;
    }

    void get(ImapCommand.GetMetadata get) {
        Optional<MailboxId> mailbox = Optional.empty();
        if (!get.mailbox().isEmpty()) {
            mailbox = client.mailbox(get.tag(), get.mailbox(), "NONEXISTENT").map(MailboxInfo::id);
            if (mailbox.isEmpty()) {
                return;
            }
        }
        SortedMap<String, Optional<byte[]>> found = new TreeMap<>();
        if (get.depth() == 0) {
            get.entries().forEach(name -> found.put(name, Optional.empty()));
        }
        long longest = 0;
        for (Metadata entry : client.mail.metadata(client.account())) {
            if (entry.mailbox().equals(mailbox) && entry.value().isPresent() && isNamed(get, entry.name())) {
                int octets = entry.value().get().length;
                if (octets <= get.maxSize()) {
                    found.put(entry.name(), entry.value());
                } else {
                    found.remove(entry.name());
                    longest = Math.max(longest, octets);
                }
            }
        }
        if (found.isEmpty() && longest == 0) {
            get.entries().forEach(name -> found.put(name, Optional.empty()));
        }
        if (!found.isEmpty()) {
            new MetadataWriter(client.out).values(get.mailbox(), found);
        }
        client.out.tagged(
                get.tag(),
                "OK " + (longest == 0 ? "" : "[METADATA LONGENTRIES " + longest + "] ") + "GETMETADATA completed");
    }

    /** Tells named entries of a mailbox, among {@code all} of the account; NIL for those that it has not (RFC 9590 §3). */
    void write(MailboxInfo mailbox, List<String> names, List<Metadata> all) {
        SortedMap<String, Optional<byte[]>> found = new TreeMap<>();
        names.forEach(name -> found.put(name, Optional.empty()));
        all.stream()
                .filter(entry -> entry.mailbox().filter(mailbox.id()::equals).isPresent())
                .forEach(entry -> found.replace(entry.name(), entry.value()));
        new MetadataWriter(client.out).values(mailbox.name(), found);
    }

    private static boolean isNamed(ImapCommand.GetMetadata get, String name) {
        return get.entries().stream()
                .anyMatch(asked -> name.equals(asked)
                        || (name.startsWith(asked + "/") && levels(name) - levels(asked) <= get.depth()));
    }

    private static long levels(String name) {
        return name.chars().filter(letter -> letter == '/').count();
    }

    void set(ImapCommand.SetMetadata set) {
        Optional<MailboxId> mailbox = Optional.empty();
        if (!set.mailbox().isEmpty()) {
            mailbox = client.mailbox(set.tag(), set.mailbox(), "NONEXISTENT").map(MailboxInfo::id);
            if (mailbox.isEmpty()) {
                return;
            }
        } else if (set.entries().keySet().stream().anyMatch(name -> name.startsWith("/shared/"))) {
            client.out.tagged(set.tag(), "NO [NOPERM] What all users share is not theirs to change");
            return;
        }
        WriteResult<Integer> result =
                client.news.own(client.mail.setMetadata(client.account(), mailbox, set.entries()));
        if (result instanceof WriteResult.Refused<Integer>(WriteResult.Reason reason, String text)
                && List.of(WriteResult.Reason.TOO_LARGE, WriteResult.Reason.OVER_QUOTA)
                        .contains(reason)) {
            String code = reason == WriteResult.Reason.TOO_LARGE ? "MAXSIZE " + Metadata.MOST_OCTETS : "TOOMANY";
            client.out.tagged(set.tag(), "NO [METADATA " + code + "] " + text);
        } else {
            client.answer(set.tag(), result, "NONEXISTENT", _ -> "SETMETADATA completed");
        }
    }
}
