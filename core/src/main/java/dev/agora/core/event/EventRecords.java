package dev.agora.core.event;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.agora.core.event.ClusterEvent.AddressBlocked;
import dev.agora.core.event.ClusterEvent.AddressUnblocked;
import dev.agora.core.event.ClusterEvent.AuthenticationFailures;
import dev.agora.core.event.ClusterEvent.CertificateChanged;
import dev.agora.core.event.ClusterEvent.StateChanged;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.wireformat.event.AccountRecord;
import dev.agora.core.wireformat.event.AddressBlockedRecord;
import dev.agora.core.wireformat.event.AddressCountRecord;
import dev.agora.core.wireformat.event.AddressUnblockedRecord;
import dev.agora.core.wireformat.event.AuthenticationFailuresRecord;
import dev.agora.core.wireformat.event.CertificateChangedRecord;
import dev.agora.core.wireformat.event.NamesRecord;
import dev.agora.core.wireformat.event.StateChangedRecord;
import dev.agora.core.wireformat.event.TypePositionRecord;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Maps events to their Protocol Buffers records and back. Pure; values out of range throw IllegalArgumentException. */
final class EventRecords {
    /** On the wire a type is its place here, from 1 on; that never changes. */
    private static final List<ChangeType> TYPES = List.of(
            ChangeType.MAILBOX,
            ChangeType.EMAIL,
            ChangeType.THREAD,
            ChangeType.EMAIL_DELIVERY,
            ChangeType.IDENTITY,
            ChangeType.EMAIL_SUBMISSION,
            ChangeType.VACATION_RESPONSE);

    private EventRecords() {}

    static StateChangedRecord stateChanged(StateChanged event) {
        StateChangedRecord.Builder record =
                StateChangedRecord.newBuilder().setAccount(event.account().value());
        for (int number = 1; number <= TYPES.size(); number++) {
            Position position = event.positions().get(TYPES.get(number - 1));
            if (position != null) {
                record.addPositions(
                        TypePositionRecord.newBuilder().setType(number).setPosition(position.value()));
            }
        }
        return record.build();
    }

    /** Types unknown here are left out. */
    static StateChanged stateChanged(ByteString body) throws InvalidProtocolBufferException {
        StateChangedRecord record = StateChangedRecord.parseFrom(body);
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

    static AccountRecord account(AccountId account) {
        return AccountRecord.newBuilder().setAccount(account.value()).build();
    }

    static AccountId account(AccountRecord record) {
        return new AccountId(record.getAccount());
    }

    static AddressBlockedRecord addressBlocked(AddressBlocked event) {
        return AddressBlockedRecord.newBuilder()
                .setCidr(event.cidr())
                .setUntilEpochMillis(event.until().toEpochMilli())
                .setReason(event.reason())
                .setVersion(event.version())
                .build();
    }

    static AddressBlocked addressBlocked(ByteString body) throws InvalidProtocolBufferException {
        AddressBlockedRecord record = AddressBlockedRecord.parseFrom(body);
        return new AddressBlocked(
                record.getCidr(),
                Instant.ofEpochMilli(record.getUntilEpochMillis()),
                record.getReason(),
                record.getVersion());
    }

    static AddressUnblockedRecord addressUnblocked(AddressUnblocked event) {
        return AddressUnblockedRecord.newBuilder()
                .setCidr(event.cidr())
                .setVersion(event.version())
                .build();
    }

    static AddressUnblocked addressUnblocked(ByteString body) throws InvalidProtocolBufferException {
        AddressUnblockedRecord record = AddressUnblockedRecord.parseFrom(body);
        return new AddressUnblocked(record.getCidr(), record.getVersion());
    }

    static AuthenticationFailuresRecord authenticationFailures(AuthenticationFailures event) {
        AuthenticationFailuresRecord.Builder record = AuthenticationFailuresRecord.newBuilder();
        event.counts()
                .forEach((address, count) -> record.addCounts(
                        AddressCountRecord.newBuilder().setAddress(address).setCount(count)));
        return record.build();
    }

    static AuthenticationFailures authenticationFailures(ByteString body) throws InvalidProtocolBufferException {
        Map<String, Long> counts = new TreeMap<>();
        for (AddressCountRecord entry :
                AuthenticationFailuresRecord.parseFrom(body).getCountsList()) {
            counts.put(entry.getAddress(), entry.getCount());
        }
        return new AuthenticationFailures(counts);
    }

    static CertificateChangedRecord certificateChanged(CertificateChanged event) {
        return CertificateChangedRecord.newBuilder()
                .addAllNames(event.names())
                .setFingerprint(event.fingerprint())
                .build();
    }

    static CertificateChanged certificateChanged(ByteString body) throws InvalidProtocolBufferException {
        CertificateChangedRecord record = CertificateChangedRecord.parseFrom(body);
        return new CertificateChanged(record.getNamesList(), record.getFingerprint());
    }

    static NamesRecord names(List<String> names) {
        return NamesRecord.newBuilder().addAllNames(names).build();
    }
}
