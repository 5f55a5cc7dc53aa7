package dev.agora.core.wire.jmap.email;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.wire.jmap.call.MethodError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gives the bytes behind blob ids: only to accounts that uploaded them, or have a message with them (RFC 8620 §6). Safe for all threads; may block. */
public final class BlobAccess {
    private final MailObjects mail;

    /** Over the mail of all accounts. */
    public BlobAccess(MailObjects mail) {
        this.mail = mail;
    }

    /** A blob's id for clients. */
    public static String idOf(BlobId blob) {
        return BlobName.of(blob);
    }

    /** The bytes of a blob; empty when there is none for the account. @throws MethodError when no node gives them now */
    public Optional<Slice> open(AccountId account, String id) {
        return BlobName.of(id).flatMap(name -> {
            Optional<MessageRead> read = mail.read(account, view -> find(view, name))
                    .flatMap(Function.identity())
                    .map(Found::read);
            return read.flatMap(BlobAccess::bytes).flatMap(bytes -> part(bytes, name.parts()));
        });
    }

    /** The messages that a blob is, or is a part of. */
    public static List<EmailObject> emailsOf(AccountView view, String id) {
        return BlobName.of(id)
                .map(name -> name.email()
                        .map(email -> view.emails(List.of(email)))
                        .orElseGet(() -> name.blob().map(view::emailsOf).orElse(List.of())))
                .orElse(List.of());
    }

    /** The whole blob that an id names, for a message to be made of it; empty for a part, or when there is none for the account. */
    Optional<BlobId> whole(AccountId account, String id) {
        return BlobName.of(id)
                .filter(name -> name.parts().isEmpty())
                .flatMap(BlobName::blob)
                .filter(blob -> mail.read(account, view -> view.hasBlob(blob)).orElse(false));
    }

    private Optional<Found> find(AccountView view, BlobName name) {
        if (name.email().isPresent()) {
            List<EmailObject> emails = view.emails(List.of(name.email().get()));
            return emails.stream().findFirst().map(email -> () -> mail.bytes(email));
        }
        return name.blob().filter(view::hasBlob).map(blob -> () -> mail.bytes(blob));
    }

    /** Bytes to be read once the view is left. */
    private interface Found {
        MessageRead read();
    }

    /** The bytes of a message or blob; empty when it is gone. @throws MethodError when no node gives them now */
    static Optional<MessageBytes> bytes(MessageRead read) {
        return switch (read) {
            case MessageRead.Found(MessageBytes bytes) -> Optional.of(bytes);
            case MessageRead.Gone _ -> Optional.empty();
            case MessageRead.Unavailable(String text) -> throw new MethodError("serverUnavailable", text);
        };
    }

    private Optional<Slice> part(MessageBytes bytes, List<Integer> numbers) {
        Slice found = Slice.of(bytes);
        for (int number : numbers) {
            MessageBytes message = found.size() == bytes.size() ? bytes : enclosed(found);
            MimePart whole = MimePart.of(message);
            MessageParts.Part part = new MessageParts(whole.structure()).part(number);
            if (part == null || part.isMultipart()) {
                return Optional.empty();
            }
            MimePart own = number == 1 ? whole : new MimePart(message, part.structure());
            found = own.decoded().orElseGet(own::body);
        }
        return Optional.of(found);
    }

    /** A part as a message of its own. A large one goes by way of a file, since a slow client may hold it for long. */
    private MessageBytes enclosed(Slice part) {
        try (Spool spool = mail.spool()) {
            spool.write(part);
            return spool.read();
        } catch (IOException failed) {
            throw new MethodError("serverUnavailable", "the part cannot be read now: " + failed.getMessage());
        }
    }
}
