package dev.agora.core.event;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.agora.core.event.ClusterEvent.AddressBlocked;
import dev.agora.core.event.ClusterEvent.AddressUnblocked;
import dev.agora.core.event.ClusterEvent.AuthenticationFailures;
import dev.agora.core.event.ClusterEvent.CertificateChanged;
import dev.agora.core.event.ClusterEvent.CredentialRevoked;
import dev.agora.core.event.ClusterEvent.SettingsChanged;
import dev.agora.core.event.ClusterEvent.StateChanged;
import dev.agora.core.wireformat.event.AccountRecord;
import dev.agora.core.wireformat.event.BatchRecord;
import dev.agora.core.wireformat.event.EnvelopeRecord;
import dev.agora.core.wireformat.event.NamesRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Wire form of a batch: a version byte, then a {@code BatchRecord} in which each event is an envelope of kind and body. Kinds unknown here are skipped and
 * counted, never the rest of the batch. Pure; safe for all threads.
 */
public final class EventCodec {
    /** Largest encoded batch in bytes; with sealing it fits a frame of 256 KiB. */
    public static final int MAX_BYTES = 255 * 1024;

    /** Most bytes of a batch beside its events. */
    public static final int HEAD_BYTES = 64;

    /** Most bytes that one event adds to a batch beside its body. */
    private static final int ENVELOPE_BYTES = 16;

    /** Most bytes of an account, and of a type with its position. */
    private static final int ACCOUNT_BYTES = 10;

    private static final int POSITION_BYTES = 14;

    private static final byte VERSION = 1;

    private EventCodec() {}

    /** Encodes a batch. @throws IllegalArgumentException when it is larger than {@value #MAX_BYTES} bytes */
    public static byte[] encode(EventBatch batch) {
        BatchRecord.Builder building = BatchRecord.newBuilder()
                .setSequence(batch.sequence())
                .setEpoch(batch.epoch())
                .setPublishedMillis(batch.publishedMillis());
        batch.events().forEach(event -> building.addEvents(envelope(event)));
        BatchRecord record = building.build();
        int bytes = 1 + record.getSerializedSize();
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "batch " + batch.sequence() + " has " + bytes + " bytes, at most " + MAX_BYTES);
        }
        return ByteString.copyFrom(new byte[] {VERSION})
                .concat(record.toByteString())
                .toByteArray();
    }

    /** Bytes that {@code event} takes in a batch, at most. */
    public static int sizeOf(ClusterEvent event) {
        return ENVELOPE_BYTES
                + (event instanceof StateChanged changed
                        ? ACCOUNT_BYTES + changed.positions().size() * POSITION_BYTES
                        : envelope(event).getBody().size());
    }

    /** Reads a batch; empty when it is malformed, too large, or of another version. Never throws for bad input. */
    public static Optional<EventBatch> decode(byte[] encoded) {
        if (encoded.length < 1 || encoded.length > MAX_BYTES || encoded[0] != VERSION) {
            return Optional.empty();
        }
        try {
            BatchRecord record = BatchRecord.parser().parseFrom(encoded, 1, encoded.length - 1);
            List<ClusterEvent> events = new ArrayList<>(record.getEventsCount());
            for (EnvelopeRecord envelope : record.getEventsList()) {
                event(envelope.getKind(), envelope.getBody()).ifPresent(events::add);
            }
            return Optional.of(new EventBatch(
                    record.getSequence(),
                    record.getEpoch(),
                    events,
                    record.getEventsCount() - events.size(),
                    record.getPublishedMillis()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static EnvelopeRecord envelope(ClusterEvent event) {
        return switch (event) {
            case StateChanged changed -> envelope(1, EventRecords.stateChanged(changed));
            case AddressBlocked blocked -> envelope(4, EventRecords.addressBlocked(blocked));
            case AddressUnblocked unblocked -> envelope(5, EventRecords.addressUnblocked(unblocked));
            case AuthenticationFailures failures -> envelope(6, EventRecords.authenticationFailures(failures));
            case CredentialRevoked revoked -> envelope(7, EventRecords.account(revoked.account()));
            case CertificateChanged changed -> envelope(8, EventRecords.certificateChanged(changed));
            case SettingsChanged changed -> envelope(9, EventRecords.names(changed.objects()));
        };
    }

    private static EnvelopeRecord envelope(int kind, MessageLite body) {
        return EnvelopeRecord.newBuilder()
                .setKind(kind)
                .setBody(body.toByteString())
                .build();
    }

    /** The event of an envelope; empty when its kind is unknown here. Kinds 2, 3, 10 and 11 are retired. */
    private static Optional<ClusterEvent> event(int kind, ByteString body) throws InvalidProtocolBufferException {
        return Optional.ofNullable(
                switch (kind) {
                    case 1 -> EventRecords.stateChanged(body);
                    case 4 -> EventRecords.addressBlocked(body);
                    case 5 -> EventRecords.addressUnblocked(body);
                    case 6 -> EventRecords.authenticationFailures(body);
                    case 7 -> new CredentialRevoked(EventRecords.account(AccountRecord.parseFrom(body)));
                    case 8 -> EventRecords.certificateChanged(body);
                    case 9 -> new SettingsChanged(NamesRecord.parseFrom(body).getNamesList());
                    default -> null;
                });
    }
}
