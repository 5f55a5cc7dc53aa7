package dev.agora.core.wire.jmap.email;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.MethodError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Gives the bytes behind blob ids: only to accounts that uploaded them, or have a message with them (RFC 8620 §6). Safe for all threads; may block. */
public final class BlobAccess {
    private static final int MOST_PARSED = 64;

    private final MailObjects mail;
    private final Function<MessageBytes, PartStructure> parser;

    /** Clients fetch one part after another, or one in ranges, and the message is taken apart once. Forgotten when memory runs short. */
    private final Cache<Parsed, PartStructure> parsed =
            Caches.builder().maximumSize(MOST_PARSED).softValues().build();

    /** The decoded copies of enclosed messages that somebody holds. A draft may name hundreds of their parts, and each would keep a file of its own. */
    private final Cache<Enclosed, MessageBytes> copies =
            Caches.builder().weakValues().build();

    /** Names a message whose structure is not stored: an upload, a message of very many parts, or an enclosed one. */
    private record Parsed(AccountId account, BlobName name, boolean isDamaged) {}

    /** Names an enclosed message, whichever of the messages with these bytes leads to it. Two versions may number parts differently, hence the size. */
    private record Enclosed(BlobId blob, List<Integer> parts, int octets, boolean isDamaged) {}

    /** The bytes of a blob, see {@link MessageRead.Found}. */
    public record Opened(Slice bytes, boolean isDamaged) {}

    /** Over the mail of all accounts. */
    public BlobAccess(MailObjects mail) {
        this(mail, message -> MimePart.of(message).structure());
    }

    BlobAccess(MailObjects mail, Function<MessageBytes, PartStructure> parser) {
        this.mail = mail;
        this.parser = parser;
    }

    /** A blob's id for clients. */
    public static String idOf(BlobId blob) {
        return BlobName.of(blob);
    }

    /** The bytes of a blob; empty when there is none for the account. @throws MethodError when no node gives them now */
    public Optional<Slice> open(AccountId account, String id) {
        return read(account, id).map(Opened::bytes);
    }

    /** As {@link #open}, and says whether the bytes are damaged. */
    public Optional<Opened> read(AccountId account, String id) {
        return read(account, id, read -> read);
    }

    private Optional<Opened> read(AccountId account, String id, UnaryOperator<MessageRead> check) {
        return BlobName.of(id)
                .flatMap(name -> mail.read(account, view -> find(view, name))
                        .flatMap(Function.identity())
                        .flatMap(found -> part(account, name, check.apply(found.read.get()), found)));
    }

    /** As {@link #open}, for bytes that will be stored again: see {@link MessageRead#intact}. */
    public Optional<Slice> openIntact(AccountId account, String id) {
        return read(account, id, MessageRead::intact).map(Opened::bytes);
    }

    /** Visits the messages that a blob is, or is a part of. Copies can make them as many as the account has. */
    public static void emailsOf(AccountView view, String id, Consumer<EmailObject> visitor) {
        BlobName.of(id)
                .ifPresent(name -> firstOf(view, name, email -> {
                    visitor.accept(email);
                    return false;
                }));
    }

    private static Optional<EmailObject> firstOf(AccountView view, BlobName name, Predicate<EmailObject> test) {
        return name.email().isPresent()
                ? view.emails(List.of(name.email().get())).stream().filter(test).findFirst()
                : name.blob().flatMap(blob -> view.firstOf(blob, test));
    }

    private Optional<Found> find(AccountView view, BlobName name) {
        if (name.email().isPresent()) {
            List<EmailObject> emails = view.emails(List.of(name.email().get()));
            return emails.stream()
                    .findFirst()
                    .map(email -> new Found(email.source().blob(), () -> mail.bytes(email), stored(view, name)));
        }
        return name.blob()
                .filter(view::hasBlob)
                .map(blob -> new Found(blob, () -> mail.bytes(blob), stored(view, name)));
    }

    /** The tree by which {@code Email/get} numbered the parts. A later version may find other parts in the same bytes (ADR 68). */
    private static Optional<PartStructure> stored(AccountView view, BlobName name) {
        if (name.parts().isEmpty()) {
            return Optional.empty();
        }
        // The bytes of a blob lack the lines that a delivery added, which shift all offsets.
        return firstOf(
                        view,
                        name,
                        email -> name.email().isPresent() || email.source().header().length == 0)
                .flatMap(email -> view.summaries(List.of(email)).getFirst())
                .flatMap(EncodedSummary::structure);
    }

    /** Bytes to be read once the view is left, and their structure if it is stored. */
    private record Found(BlobId blob, Supplier<MessageRead> read, Optional<PartStructure> stored) {}

    /** The bytes of a message or blob; empty when it is gone. @throws MethodError when no node gives them now */
    static Optional<MessageBytes> bytes(MessageRead read) {
        return switch (read) {
            case MessageRead.Found(MessageBytes bytes, var _) -> Optional.of(bytes);
            case MessageRead.Gone _ -> Optional.empty();
            case MessageRead.Unavailable(String text) -> throw new MethodError("serverUnavailable", text);
        };
    }

    private Optional<Opened> part(AccountId account, BlobName name, MessageRead read, Found root) {
        MessageBytes bytes = bytes(read).orElse(null);
        if (bytes == null) {
            return Optional.empty();
        }
        boolean isDamaged = read instanceof MessageRead.Found file && file.isDamaged();
        List<Integer> numbers = name.parts();
        Slice found = Slice.of(bytes);
        for (int depth = 0; depth < numbers.size(); depth++) {
            Parsed enclosing = new Parsed(account, name.first(depth), isDamaged);
            Enclosed copy = new Enclosed(root.blob, enclosing.name.parts(), found.size(), isDamaged);
            MessageBytes message = depth == 0 ? bytes : enclosed(copy, found);
            PartStructure whole = depth == 0 && root.stored.isPresent() ? root.stored.get() : parse(enclosing, message);
            MessageParts.Part part = new MessageParts(whole).part(numbers.get(depth));
            if (part == null || part.isMultipart()) {
                return Optional.empty();
            }
            MimePart own = new MimePart(message, part.structure());
            found = own.decoded().orElseGet(own::body);
        }
        return Optional.of(new Opened(found, isDamaged));
    }

    /** Waits for its turn first, because the cache's locks are those of all accounts. */
    private PartStructure parse(Parsed name, MessageBytes message) {
        return Turns.whole(() -> parsed.get(name, _ -> parser.apply(message)));
    }

    /** A part as a message of its own. A large one that is encoded goes by way of a file, since a slow client may hold it for long. */
    private MessageBytes enclosed(Enclosed name, Slice part) {
        MessageBytes held = part.asMessage().orElseGet(() -> copies.getIfPresent(name));
        if (held != null) {
            return held;
        }
        try (Spool spool = mail.spool()) {
            spool.write(part);
            MessageBytes copy = spool.read();
            return copies.get(name, _ -> copy);
        } catch (IOException failed) {
            throw new MethodError("serverUnavailable", "the part cannot be read now: " + failed.getMessage());
        }
    }
}
