package dev.agora.core.search;

import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.model.AccountId;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredEmail;
import java.util.List;
import java.util.Optional;

/**
 * A stored message on its way into the index. Immutable.
 *
 * @param summary what the store knows of its parts; with it, no attachment is read
 */
record UnparsedMail(AccountId account, StoredEmail email, MessageBytes bytes, Optional<EncodedSummary> summary) {
    /** A smaller message is parsed sooner than its summary is read. */
    private static final int SMALL_OCTETS = 16 * 1024;

    /** Ordinary mail has less text than this. */
    private static final int LONG_OCTETS = 1 << 20;

    static UnparsedMail of(Store store, AccountId account, StoredEmail email, MessageBytes bytes) {
        Optional<EncodedSummary> summary = bytes.size() < SMALL_OCTETS
                ? Optional.empty()
                : store.read(reads -> reads.messages(account)
                        .summaries(
                                List.of(email),
                                StoredEmail::id,
                                _ -> email.content().header())
                        .getFirst());
        return new UnparsedMail(account, email, bytes, summary);
    }

    boolean isSmall() {
        return bytes.size() < SMALL_OCTETS;
    }

    /** Whether {@link #text} goes through so many octets that it may take seconds. */
    boolean isLong() {
        return bytes.size() > LONG_OCTETS
                && parts().map(UnparsedMail::octetsRead).orElse(bytes.size()) > LONG_OCTETS;
    }

    MessageText text() {
        return MessageText.of(parts().map(known -> new MimePart(bytes, known)).orElseGet(() -> MimePart.of(bytes)));
    }

    private Optional<PartStructure> parts() {
        return summary.flatMap(EncodedSummary::structure);
    }

    private static int octetsRead(PartStructure part) {
        int header = part.place().headerEnd() - part.place().headerStart();
        return part.type().isType("TEXT") || part.type().isType("MESSAGE")
                ? header + part.octets()
                : header
                        + part.children().stream()
                                .mapToInt(UnparsedMail::octetsRead)
                                .sum();
    }
}
