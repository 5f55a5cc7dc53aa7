package dev.agora.core.mail;

import dev.agora.core.mail.MessageRead.Found;
import dev.agora.core.mail.MessageRead.Gone;
import dev.agora.core.mail.MessageRead.Unavailable;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.Store;
import dev.agora.core.store.blob.BlobCondition;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.blob.Blobs;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.row.StoredEmail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Stores and reads message bytes: small ones as rows, large ones as blobs. Safe for all threads; may block. */
public final class Bodies {
    /** A restore takes hours, and must outlast the restart of a voter. */
    private static final int TRIES_OF_A_FILE = 10;

    private static final int USUAL_HEADER_OCTETS = 4096;

    private final Store store;
    private final Blobs blobs;
    private final Intake intake = new Intake(Ticker.system());

    /** Of one node's store and its blobs. */
    public Bodies(Store store, Blobs blobs) {
        this.store = store;
        this.blobs = blobs;
    }

    /** A place for a message that comes in. */
    public Spool spool() {
        return new Spool(blobs::newTemporary);
    }

    /** Prepares bytes for a command. For a large message that waits until a majority of the voters has it on disk. */
    public Kept keep(Spool spool) {
        Optional<byte[]> bytes = spool.bytes();
        BlobId digest = spool.digest();
        if (bytes.isPresent()) {
            return new Kept.As(new Body.Inline(digest, bytes.get()), MessageBytes.of(bytes.get()));
        }
        Optional<String> failure = spool.failure();
        if (failure.isPresent()) {
            blobs.writeFailed(digest);
            return new Kept.Failed(failure.get());
        }
        try {
            MessageBytes mapped = mapped(spool.file());
            return blobs.keep(spool.file(), digest, spool.octets())
                    ? new Kept.As(new Body.Stored(digest, spool.octets()), mapped)
                    : new Kept.Failed("the bytes did not reach a majority of the voters: try again");
        } catch (IOException failed) {
            blobs.writeFailed(digest);
            return new Kept.Failed(Spool.refusal(failed));
        }
    }

    /** The same for what a user's client brings, within the account's {@link Intake}. */
    public Kept keep(AccountId account, Spool spool) {
        LongSupplier quota = () -> store.read(reads ->
                reads.account(account).map(found -> found.storage().quota()).orElse(0L));
        if (intake.refuses(account, spool.octets(), quota)) {
            return new Kept.Failed(
                    "this account has uploaded more than twice its quota within an hour: try again later");
        }
        Kept kept = keep(spool);
        if (kept instanceof Kept.As) {
            intake.count(account, spool.octets());
        }
        return kept;
    }

    /** As {@link #keep(Spool)}, for a message and for callers that can only give up. @throws IOException when the message cannot be had by a majority */
    public NewMessage require(Spool spool) throws IOException {
        return switch (keep(spool)) {
            case Kept.As kept -> kept.message();
            case Kept.Failed(String text) -> throw new IOException(text);
        };
    }

    /** See {@link Blobs#mayBeSwept}. */
    public boolean mayBeSwept(Duration age) {
        return blobs.mayBeSwept(age);
    }

    static NewMessage message(Body body, MessageBytes bytes) {
        Summary summary = Summary.of(bytes);
        // A file is checked or fetched as a whole before it is read, which no reader of its header must wait for.
        byte[] encoded =
                body instanceof Body.Stored ? summary.encodeWithHeader(bytes) : summary.encodeWithListedFields(bytes);
        return new NewMessage(body, encoded, summary.threadKeys());
    }

    /** What the header usually adds to the summary of a message of that size. */
    public static long storedHeaderOctets(long messageOctets) {
        return messageOctets > Body.MOST_INLINE_BYTES ? USUAL_HEADER_OCTETS : 0;
    }

    static MessageBytes mapped(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return MessageBytes.of(new byte[0], channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()));
        }
    }

    /** Makes what a command needs of the bytes of a message. */
    public static NewMessage take(BlobId digest, byte[] bytes) {
        return message(new Body.Inline(digest, bytes), MessageBytes.of(bytes));
    }

    /**
     * Makes what a command needs of a file that holds a message, which stays; empty when it is absent or damaged.
     *
     * @param isOwn whether this node has made the file and nobody will change it. Then it is linked, and takes no further space
     * @throws IOException when it does not reach a majority of the voters in several tries
     */
    public Optional<NewMessage> takeFile(Path file, BlobId digest, boolean isOwn) throws IOException {
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        for (int tries = 0; tries < TRIES_OF_A_FILE; tries++) {
            Path copy = blobs.newTemporary();
            try {
                if (!copiesSound(file, copy, digest, isOwn)) {
                    return Optional.empty();
                }
                MessageBytes mapped = mapped(copy);
                if (blobs.keep(copy, digest, mapped.size())) {
                    return Optional.of(message(new Body.Stored(digest, mapped.size()), mapped));
                }
            } catch (IOException failed) {
                blobs.writeFailed(digest);
                throw failed;
            } finally {
                Files.deleteIfExists(copy);
            }
        }
        throw new IOException("message " + digest + " did not reach a majority of the voters: try again");
    }

    /** As {@link #takeFile}, with the file of any replica. */
    public Optional<NewMessage> takeFromCluster(LargeBlob blob) throws IOException {
        Optional<Path> file = blobs.find(blob);
        return file.isPresent() ? takeFile(file.get(), blob.blob(), false) : Optional.empty();
    }

    private static boolean copiesSound(Path file, Path copy, BlobId digest, boolean isOwn) throws IOException {
        try {
            if (isOwn) {
                DurableFiles.linkOrCopy(file, copy);
            } else {
                Files.copy(file, copy);
            }
            return digest.equals(BlobFiles.digest(copy));
        } catch (IOException failed) {
            // The first look keeps the words of a full disk; the second outlasts a hiccup.
            if (BadSectors.areIn(file) && BadSectors.haveCaused(failed, file)) {
                return false;
            }
            throw failed;
        }
    }

    /** The bytes of a message, for whoever keeps what it makes of them; empty when they are missing or damaged. */
    public Optional<MessageBytes> readIntact(StoredEmail email) {
        return read(new MessageRow.Source(
                        email.content().blob(), email.content().header()))
                .intact()
                .found();
    }

    /** Gives the file of a large message a second name, see {@link Blobs#link}. */
    public boolean link(LargeBlob blob, Path name, boolean mayWait) throws IOException {
        return blobs.link(blob, name, mayWait);
    }

    /** See {@link Blobs#mendLink}. */
    public void mendLink(LargeBlob blob, Path name) throws IOException {
        blobs.mendLink(blob, name);
    }

    /** Checks the file of a large message, see {@link Blobs#check}. */
    public BlobCondition check(LargeBlob blob, boolean mayWait) {
        return blobs.check(blob, mayWait);
    }

    /** Reads the bytes of messages in turn. A large one is read alone, and only when it is asked for: it may have to come from another node. */
    public <M> ReadAhead<M, MessageRead> readAhead(
            List<M> messages, Function<M, MessageRow.Source> source, ToLongFunction<M> octets) {
        return new ReadAhead<>(
                messages,
                message -> octets.applyAsLong(message) > Body.MOST_INLINE_BYTES
                        ? ReadAhead.WINDOW_OCTETS
                        : octets.applyAsLong(message),
                some -> read(some.stream().map(source).toList()));
    }

    /** The bytes of a message. */
    public MessageRead read(MessageRow.Source source) {
        return read(List.of(source)).getFirst();
    }

    private List<MessageRead> read(List<MessageRow.Source> sources) {
        List<Stored> found = store.read(reads -> {
            List<Stored> stored = new ArrayList<>();
            for (Optional<byte[]> small :
                    reads.blobs(sources.stream().map(MessageRow.Source::blob).toList())) {
                MessageRow.Source source = sources.get(stored.size());
                Optional<LargeBlob> large = small.isPresent() ? Optional.empty() : reads.largeBlob(source.blob());
                boolean isDamaged = small.isEmpty() && large.isEmpty() && reads.isUsed(source.blob());
                stored.add(new Stored(source, small, large, isDamaged));
            }
            return stored;
        });
        return found.stream().map(this::open).toList();
    }

    private MessageRead open(Stored found) {
        MessageRow.Source source = found.source;
        if (found.bytes.isPresent()) {
            return new Found(MessageBytes.of(joined(source.header(), found.bytes.get())), false);
        }
        if (found.large.isEmpty()) {
            return found.isDamaged ? Unavailable.DAMAGED : new Gone();
        }
        Optional<ByteBuffer> file = found.large.flatMap(blobs::open);
        return file.isPresent()
                ? new Found(MessageBytes.of(source.header(), file.get()), blobs.isDamaged(source.blob()))
                : new Unavailable("the message's bytes cannot be read here and no other node gave them: try again");
    }

    private static byte[] joined(byte[] header, byte[] body) {
        if (header.length == 0) {
            return body;
        }
        byte[] whole = Arrays.copyOf(header, header.length + body.length);
        System.arraycopy(body, 0, whole, header.length, body.length);
        return whole;
    }

    /** The outcome of storing incoming bytes. */
    public sealed interface Kept {
        /** The bytes are ready for a command. */
        record As(Body body, MessageBytes bytes) implements Kept {
            /** Parses them as a message. */
            public NewMessage message() {
                return Bodies.message(body, bytes);
            }
        }

        /** No majority could store the bytes; nothing was written to the log. */
        record Failed(String text) implements Kept {}
    }

    /** A blob as the rows hold it: its bytes, or a reference to a large blob. */
    private record Stored(
            MessageRow.Source source, Optional<byte[]> bytes, Optional<LargeBlob> large, boolean isDamaged) {}
}
