package dev.agora.core.raft.directory;

import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.RandomId;
import dev.agora.core.raft.formation.AcceptorState;
import dev.agora.core.raft.formation.Ballot;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.wireformat.raft.AcceptedRecord;
import dev.agora.core.wireformat.raft.BallotAnswer;
import dev.agora.core.wireformat.raft.BallotRecord;
import dev.agora.core.wireformat.raft.FounderRecord;
import dev.agora.core.wireformat.raft.FoundingRecord;
import dev.agora.core.wireformat.raft.Id128;
import dev.agora.core.wireformat.raft.IdentityRecord;
import java.util.Optional;

/** Between the values of formation and their protobuf form; the reading side throws {@link IllegalArgumentException} for values out of range. */
public final class Records {
    private Records() {}

    /** Encodes the id of a cluster, a data directory or a boot. */
    public static Id128 write(RandomId<?> id) {
        return Id128.newBuilder().setHigh(id.high()).setLow(id.low()).build();
    }

    /** Decodes a cluster id. */
    public static ClusterId cluster(Id128 id) {
        return new ClusterId(id.getHigh(), id.getLow());
    }

    /** Decodes a data id. */
    public static DataId data(Id128 id) {
        return new DataId(id.getHigh(), id.getLow());
    }

    /** Decodes a boot id. */
    public static BootId boot(Id128 id) {
        return new BootId(id.getHigh(), id.getLow());
    }

    /** Encodes a ballot. */
    public static BallotRecord write(Ballot ballot) {
        return BallotRecord.newBuilder()
                .setRound(ballot.round())
                .setNode(ballot.node())
                .build();
    }

    /** Decodes a ballot. */
    public static Ballot read(BallotRecord ballot) {
        return new Ballot(ballot.getRound(), ballot.getNode());
    }

    /** Encodes a proposal of a cluster. */
    public static FoundingRecord write(Founding founding) {
        FoundingRecord.Builder record = FoundingRecord.newBuilder().setCluster(write(founding.cluster()));
        founding.members().forEach(member -> record.addMembers(write(member)));
        return record.build();
    }

    /** Encodes a founder. */
    public static FounderRecord write(Founder founder) {
        return FounderRecord.newBuilder()
                .setNode(founder.node().value())
                .setData(write(founder.data()))
                .build();
    }

    /** Decodes a founder. */
    public static Founder read(FounderRecord record) {
        return new Founder(new NodeId(record.getNode()), data(record.getData()));
    }

    /** Decodes a proposal of a cluster. */
    public static Founding read(FoundingRecord record) {
        return new Founding(
                cluster(record.getCluster()),
                record.getMembersList().stream().map(Records::read).toList());
    }

    static AcceptedRecord write(AcceptorState.Accepted accepted) {
        return AcceptedRecord.newBuilder()
                .setBallot(write(accepted.ballot()))
                .setFounding(write(accepted.founding()))
                .build();
    }

    static AcceptorState.Accepted read(AcceptedRecord record) {
        return new AcceptorState.Accepted(read(record.getBallot()), read(record.getFounding()));
    }

    /** Encodes an acceptor's answer. */
    public static BallotAnswer write(AcceptorState.Answer answer) {
        BallotAnswer.Builder record =
                BallotAnswer.newBuilder().setGranted(answer.granted()).setPromised(write(answer.promised()));
        answer.accepted().ifPresent(accepted -> record.setAccepted(write(accepted)));
        return record.build();
    }

    /** Decodes an acceptor's answer. */
    public static AcceptorState.Answer read(BallotAnswer record) {
        return new AcceptorState.Answer(
                record.getGranted(),
                read(record.getPromised()),
                record.hasAccepted() ? Optional.of(read(record.getAccepted())) : Optional.empty());
    }

    static IdentityRecord write(Identity identity) {
        IdentityRecord.Builder record = IdentityRecord.newBuilder()
                .setNode(identity.node().value())
                .setData(write(identity.data()))
                .setEpoch(identity.epoch())
                .setPromised(write(identity.acceptor().promised()))
                .setReplicating(identity.replicating());
        identity.cluster().ifPresent(cluster -> record.setCluster(write(cluster)));
        identity.acceptor().accepted().ifPresent(accepted -> record.setAccepted(write(accepted)));
        identity.founding().ifPresent(founding -> record.setFounding(write(founding)));
        return record.build();
    }

    static Identity read(IdentityRecord record) {
        return new Identity(
                new NodeId(record.getNode()),
                data(record.getData()),
                record.hasCluster() ? Optional.of(cluster(record.getCluster())) : Optional.empty(),
                record.getEpoch(),
                new AcceptorState(
                        read(record.getPromised()),
                        record.hasAccepted() ? Optional.of(read(record.getAccepted())) : Optional.empty()),
                record.getReplicating(),
                record.hasFounding() ? Optional.of(read(record.getFounding())) : Optional.empty());
    }
}
