package dev.agora.core.search;

import dev.agora.core.model.EmailId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Messages of an account that a search names, by id: these, or all but these. Does not change. */
public final class FoundEmails implements LongPredicate {
    /** Any message. */
    public static final FoundEmails ALL = new FoundEmails(new Roaring64Bitmap(), true, List.of());

    private static final int ID_OCTETS = 20;

    private final Roaring64Bitmap emails;
    private final boolean isOthers;
    private final List<EmailId> latest;

    /** {@code latest} holds them in that order, or none when they are many. */
    FoundEmails(Roaring64Bitmap emails, boolean isOthers, List<EmailId> latest) {
        this.emails = emails;
        this.isOthers = isOthers;
        this.latest = List.copyOf(latest);
    }

    /** These, the latest received first. */
    public static FoundEmails of(List<EmailId> latest) {
        Roaring64Bitmap emails = new Roaring64Bitmap();
        latest.forEach(email -> emails.add(email.value()));
        return new FoundEmails(emails, false, latest);
    }

    /** Reads what {@link #emails()} gave. @throws IOException when that was something else */
    static FoundEmails of(byte[] emails, boolean isOthers, List<EmailId> latest) throws IOException {
        Roaring64Bitmap read = new Roaring64Bitmap();
        read.deserialize(new DataInputStream(new ByteArrayInputStream(emails)));
        return new FoundEmails(read, isOthers, latest);
    }

    @Override
    public boolean test(long email) {
        return emails.contains(email) != isOthers;
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return !isOthers && emails.isEmpty();
    }

    /** Their ids, the latest received first; empty when they are very many. */
    public Optional<List<EmailId>> latest() {
        return !isOthers && latest.size() == emails.getLongCardinality() ? Optional.of(latest) : Optional.empty();
    }

    /** About how much memory they take. */
    public long heapOctets() {
        return emails.getLongSizeInBytes() + (long) ID_OCTETS * latest.size();
    }

    /** All messages but these. */
    FoundEmails others() {
        return new FoundEmails(emails, !isOthers, List.of());
    }

    /** These, and all messages beyond those that {@code listed} names one by one. */
    FoundEmails orOutside(FoundEmails listed) {
        Roaring64Bitmap leftOut =
                isOthers ? Roaring64Bitmap.and(listed.emails, emails) : Roaring64Bitmap.andNot(listed.emails, emails);
        return new FoundEmails(leftOut, true, List.of());
    }

    byte[] emails() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            emails.serialize(new DataOutputStream(bytes));
        } catch (IOException impossible) {
            throw new UncheckedIOException("memory takes no bytes", impossible);
        }
        return bytes.toByteArray();
    }

    boolean isOthers() {
        return isOthers;
    }
}
