package dev.agora.core.store.apply;

import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Metadata;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.MetadataCodec;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.util.List;
import java.util.Optional;

/** Changes of metadata (RFC 5464), which is bounded in count and size and counts towards no quota. */
final class MetadataCommands {
    private MetadataCommands() {}

    static OperationResult set(AccountEdit edit, Command.SetMetadata command) {
        command.mailbox().ifPresent(mailbox -> edit.mailboxes().require(mailbox));
        Position at = edit.log().next();
        boolean fitsAsBefore = true;
        for (Command.SetMetadata.Entry entry : command.entries()) {
            if (entry.value()
                    .filter(value -> value.length > Metadata.MOST_OCTETS)
                    .isPresent()) {
                throw new Refusal(Reason.TOO_LARGE, "a value has at most " + Metadata.MOST_OCTETS + " octets");
            }
            Metadata changed = new Metadata(command.mailbox(), entry.name(), at, entry.value());
            fitsAsBefore = fitsAsBefore && replacesNoShorterValue(edit, changed);
            put(edit, changed);
        }
        put(edit, new Metadata(Optional.empty(), Metadata.MARK, at, Optional.empty()));
        if (!fitsAsBefore) {
            requireRoom(edit); // It reads all entries of the account, which may be a megabyte.
        }
        edit.log().changed(ChangeType.MAILBOX, at);
        return new OperationResult.Done();
    }

    private static boolean replacesNoShorterValue(AccountEdit edit, Metadata entry) {
        byte[] key = key(edit, entry);
        Optional<byte[]> old = edit.writes()
                .find(Table.METADATA, key)
                .flatMap(row -> MetadataCodec.decode(key, row).value());
        return old.isPresent()
                && entry.value()
                        .filter(value -> value.length <= old.get().length)
                        .isPresent();
    }

    private static void put(AccountEdit edit, Metadata entry) {
        edit.writes().put(Table.METADATA, key(edit, entry), MetadataCodec.encode(entry));
    }

    private static byte[] key(AccountEdit edit, Metadata entry) {
        return Keys.name(edit.id(), entry.mailbox(), entry.name());
    }

    private static void requireRoom(AccountEdit edit) {
        List<Metadata> all = edit.reads().metadata(edit.id());
        List<Metadata> removed =
                all.stream().filter(entry -> entry.value().isEmpty()).toList();
        int octets = all.stream()
                .flatMap(entry -> entry.value().stream())
                .mapToInt(value -> value.length)
                .sum();
        if (all.size() - removed.size() > Metadata.MOST_ENTRIES || octets > Metadata.MOST_OCTETS_OF_ALL) {
            throw new Refusal(
                    Reason.OVER_QUOTA,
                    "an account has at most " + Metadata.MOST_ENTRIES + " entries with " + Metadata.MOST_OCTETS_OF_ALL
                            + " octets");
        }
        if (removed.size() > Metadata.MOST_ENTRIES) {
            removed.forEach(entry -> edit.writes().delete(Table.METADATA, key(edit, entry)));
        }
    }
}
