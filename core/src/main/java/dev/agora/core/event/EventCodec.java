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
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.wireformat.event.AccountRecord;
import dev.agora.core.wireformat.event.AddressBlockedRecord;
import dev.agora.core.wireformat.event.AddressCountRecord;
import dev.agora.core.wireformat.event.AddressUnblockedRecord;
import dev.agora.core.wireformat.event.AuthenticationFailuresRecord;
import dev.agora.core.wireformat.event.BatchRecord;
import dev.agora.core.wireformat.event.CertificateChangedRecord;
import dev.agora.core.wireformat.event.EnvelopeRecord;
import dev.agora.core.wireformat.event.NamesRecord;
import dev.agora.core.wireformat.event.StateChangedRecord;
import dev.agora.core.wireformat.event.TypePositionRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    /** On the wire a type is its place here, from 1 on; that never changes. */
    private static final List<ChangeType> TYPES = List.of(
            ChangeType.MAILBOX,
            ChangeType.EMAIL,
            ChangeType.THREAD,
            ChangeType.EMAIL_DELIVERY,
            ChangeType.IDENTITY,
            ChangeType.EMAIL_SUBMISSION,
            ChangeType.VACATION_RESPONSE);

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
            case StateChanged changed -> envelope(1, toRecord(changed));
            case AddressBlocked blocked ->
                envelope(
                        4,
                        AddressBlockedRecord.newBuilder()
                                .setCidr(blocked.cidr())
                                .setUntilEpochMillis(blocked.until().toEpochMilli())
                                .setReason(blocked.reason())
                                .setVersion(blocked.version()));
            case AddressUnblocked(String cidr, long version) ->
                envelope(5, AddressUnblockedRecord.newBuilder().setCidr(cidr).setVersion(version));
            case AuthenticationFailures failures -> envelope(6, toRecord(failures));
            case CredentialRevoked(AccountId account) ->
                envelope(7, AccountRecord.newBuilder().setAccount(account.value()));
            case CertificateChanged(List<String> names, String fingerprint) ->
                envelope(
                        8,
                        CertificateChangedRecord.newBuilder().addAllNames(names).setFingerprint(fingerprint));
            case SettingsChanged(List<String> objects) ->
                envelope(9, NamesRecord.newBuilder().addAllNames(objects));
        };
    }

    private static EnvelopeRecord envelope(int kind, MessageLite.Builder body) {
        return EnvelopeRecord.newBuilder()
                .setKind(kind)
                .setBody(body.build().toByteString())
                .build();
    }

    private static StateChangedRecord.Builder toRecord(StateChanged event) {
        StateChangedRecord.Builder record =
                StateChangedRecord.newBuilder().setAccount(event.account().value());
        for (int number = 1; number <= TYPES.size(); number++) {
            Position position = event.positions().get(TYPES.get(number - 1));
            if (position != null) {
                record.addPositions(
                        TypePositionRecord.newBuilder().setType(number).setPosition(position.value()));
            }
        }
        return record;
    }

    private static AuthenticationFailuresRecord.Builder toRecord(AuthenticationFailures event) {
        AuthenticationFailuresRecord.Builder record = AuthenticationFailuresRecord.newBuilder();
        event.counts()
                .forEach((address, count) -> record.addCounts(
                        AddressCountRecord.newBuilder().setAddress(address).setCount(count)));
        return record;
    }

    /** The event of an envelope; empty when its kind is unknown here. Kinds 2, 3, 10 and 11 are retired. */
    private static Optional<ClusterEvent> event(int kind, ByteString body) throws InvalidProtocolBufferException {
        return Optional.ofNullable(
                switch (kind) {
                    case 1 -> event(StateChangedRecord.parseFrom(body));
                    case 4 -> {
                        AddressBlockedRecord record = AddressBlockedRecord.parseFrom(body);
                        Instant until = Instant.ofEpochMilli(record.getUntilEpochMillis());
                        yield new AddressBlocked(record.getCidr(), until, record.getReason(), record.getVersion());
                    }
                    case 5 -> {
                        AddressUnblockedRecord record = AddressUnblockedRecord.parseFrom(body);
                        yield new AddressUnblocked(record.getCidr(), record.getVersion());
                    }
                    case 6 -> event(AuthenticationFailuresRecord.parseFrom(body));
                    case 7 ->
                        new CredentialRevoked(
                                new AccountId(AccountRecord.parseFrom(body).getAccount()));
                    case 8 -> {
                        CertificateChangedRecord record = CertificateChangedRecord.parseFrom(body);
                        yield new CertificateChanged(record.getNamesList(), record.getFingerprint());
                    }
                    case 9 -> new SettingsChanged(NamesRecord.parseFrom(body).getNamesList());
                    default -> null;
                });
    }

    /** Types unknown here are left out. */
    private static StateChanged event(StateChangedRecord record) {
        Map<ChangeType, Position> positions = new EnumMap<>(ChangeType.class);
        for (int index = 0; index < record.getPositionsCount(); index++) {
            TypePositionRecord entry = record.getPositions(index);
            int number = entry.getType();
            if (number >= 1 && number <= TYPES.size()) {
                positions.put(TYPES.get(number - 1), new Position(entry.getPosition()));
            }
        }
        return new StateChanged(new AccountId(record.getAccount()), positions);
    }

    private static AuthenticationFailures event(AuthenticationFailuresRecord record) {
        Map<String, Long> counts = new TreeMap<>();
        record.getCountsList().forEach(entry -> counts.put(entry.getAddress(), entry.getCount()));
        return new AuthenticationFailures(counts);
    }
}
