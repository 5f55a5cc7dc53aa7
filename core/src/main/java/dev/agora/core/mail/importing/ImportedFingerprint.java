package dev.agora.core.mail.importing;

import dev.agora.core.mail.DeliveryFingerprint;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fingerprint with which {@link DirectoryImport} appends a message, so that it is stored once. Reads the source's store on the caller's thread. */
final class ImportedFingerprint {
    private static final Pattern TRACE =
            Pattern.compile("Return-Path: <(.*)>\r\nDelivered-To: (.*)\r\n(?:Received: .*\r\n)?");

    private ImportedFingerprint() {}

    /** Of a delivery the one that an MTA's retry has too; of a copy of it, and of any other message, one of its own. */
    static byte[] of(ClusterId cluster, Store source, StoredAccount account, StoredEmail email) {
        BlobId blob = email.content().blob();
        Optional<List<String>> envelope = envelope(email);
        boolean isDelivery = envelope.isPresent()
                && isOwner(source, account, envelope.get().getLast())
                && source.read(reads -> reads.messages(account.id())
                                .firstOf(
                                        blob,
                                        other -> !other.mailboxes().isEmpty()
                                                && envelope(other).equals(envelope)))
                        .filter(first -> first.id().equals(email.id()))
                        .isPresent();
        return isDelivery
                ? DeliveryFingerprint.of(
                        envelope.get().getFirst(), envelope.get().getLast(), blob)
                : DeliveryFingerprint.of(
                        List.of(
                                "import",
                                cluster.toString(),
                                account.address(),
                                email.id().toString()),
                        blob);
    }

    /** Whether mail to an address goes to this account. A former owner may hold the same bytes, and only one of the two can have the delivery's fingerprint. */
    private static boolean isOwner(Store source, StoredAccount account, String recipient) {
        String address = AccountView.plain(recipient.replace("\"", ""));
        return source.read(reads -> reads.recipient(address))
                .filter(owner -> owner.id().equals(account.id()))
                .isPresent();
    }

    /** Sender and recipient of a message that came by LMTP. */
    private static Optional<List<String>> envelope(StoredEmail email) {
        Matcher trace = TRACE.matcher(new String(email.content().header(), StandardCharsets.UTF_8));
        return trace.matches() ? Optional.of(List.of(trace.group(1), trace.group(2))) : Optional.empty();
    }
}
