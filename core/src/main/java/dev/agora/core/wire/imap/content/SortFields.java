package dev.agora.core.wire.imap.content;

import dev.agora.core.mail.query.Collation;
import dev.agora.core.mime.Address;
import dev.agora.core.mime.BaseSubject;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.MessageIds;
import dev.agora.core.mime.SentDate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The fields of a message that THREAD and SORT compare (RFC 5256 §2). Texts are in upper case with decomposed accents,
 * as RFC 5051 orders them.
 *
 * @param subject base subject
 * @param isReply whether the subject marks a reply or a forwarded message
 * @param sent when it was sent, by its Date field, else when it arrived
 * @param messageId its message-id, empty when it has none
 * @param references message-ids of those before it, the parent last
 */
public record SortFields(String subject, boolean isReply, Instant sent, String messageId, List<String> references) {

    /** Copies the list. */
    public SortFields {
        references = List.copyOf(references);
    }

    /** Of a message's summary; {@code arrived} stands for a Date field that cannot be read. */
    public static SortFields of(EncodedSummary summary, Instant arrived) {
        Envelope envelope = summary.envelope();
        BaseSubject subject = baseSubject(envelope);
        List<String> named = summary.references();
        List<String> references =
                named.isEmpty() ? firstId(envelope.inReplyTo()).stream().toList() : named;
        return new SortFields(
                Collation.key(subject.text()),
                subject.isReply(),
                sent(envelope, arrived),
                unquoted(firstId(envelope.messageId()).orElse("")),
                references.stream().map(SortFields::unquoted).toList());
    }

    private static Optional<String> firstId(Optional<String> field) {
        return MessageIds.of(field.orElse("")).stream().findFirst();
    }

    /** RFC 5256 §3: ids that differ only in their quotes are the same. */
    private static String unquoted(String id) {
        return id.replace("\"", "");
    }

    /** The base subject. */
    public static String subject(Envelope envelope) {
        return Collation.key(baseSubject(envelope).text());
    }

    private static BaseSubject baseSubject(Envelope envelope) {
        return BaseSubject.of(DecodedText.ofHeader(envelope.subject().orElse("")));
    }

    /** When a message was sent; {@code arrived} stands for a Date field that cannot be read. */
    public static Instant sent(Envelope envelope, Instant arrived) {
        return envelope.date().flatMap(SentDate::instant).orElse(arrived);
    }

    /** The local part of the first address, empty when there is none. */
    public static String mailbox(List<Address> addresses) {
        return addresses.stream()
                .findFirst()
                .flatMap(Address::mailbox)
                .map(local -> Collation.key(DecodedText.ofHeader(local)))
                .orElse("");
    }
}
