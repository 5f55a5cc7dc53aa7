package dev.agora.core.raft;

import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.wireformat.raft.HistoryRecord;
import dev.agora.core.wireformat.raft.RunRecord;
import dev.agora.core.wireformat.raft.StandingRecord;
import java.time.Instant;
import java.util.Optional;

/** Between what nodes say of their replicas and its protobuf form; the reading side throws {@link IllegalArgumentException} for values out of range. */
final class StandingRecords {
    private static final Standing.Stage[] STAGES = Standing.Stage.values();

    private StandingRecords() {}

    static StandingRecord write(Standing standing) {
        StandingRecord.Builder record = StandingRecord.newBuilder()
                .setFounder(Records.write(standing.founder()))
                .setMayVote(standing.mayVote())
                .setEpoch(standing.epoch())
                .setStage(standing.stage().ordinal())
                .setLastTerm(standing.last().term())
                .setLastIndex(standing.last().index());
        switch (standing.contents()) {
            case Standing.Counted(long accounts, Instant lastChange) ->
                record.setAccounts(accounts).setLastChangeMillis(lastChange.toEpochMilli());
            // Older nodes do not know the mark, and must not take the replica for empty.
            case Standing.Unreadable _ -> record.setUnreadable(true).setAccounts(1);
        }
        standing.cluster().ifPresent(cluster -> record.setCluster(Records.write(cluster)));
        standing.voters().forEach(voter -> record.addVoters(Records.write(voter)));
        return record.build();
    }

    static Standing read(StandingRecord record) {
        if (record.getStage() >= STAGES.length) {
            throw new IllegalArgumentException("no stage of a replica has number " + record.getStage());
        }
        return new Standing(
                Records.read(record.getFounder()),
                record.getMayVote(),
                record.hasCluster() ? Optional.of(Records.cluster(record.getCluster())) : Optional.empty(),
                record.getEpoch(),
                STAGES[record.getStage()],
                new Standing.Last(record.getLastTerm(), record.getLastIndex()),
                record.getVotersList().stream().map(Records::read).toList(),
                record.getUnreadable()
                        ? new Standing.Unreadable()
                        : new Standing.Counted(
                                record.getAccounts(), Instant.ofEpochMilli(record.getLastChangeMillis())));
    }

    static HistoryRecord write(History history) {
        HistoryRecord.Builder record = HistoryRecord.newBuilder().setLastIndex(history.lastIndex());
        history.runs()
                .forEach(run -> record.addRuns(RunRecord.newBuilder()
                        .setFirstIndex(run.firstIndex())
                        .setEpoch(run.epoch())
                        .setTerm(run.term())
                        .setDigest(run.digest())));
        return record.build();
    }

    static History read(HistoryRecord record) {
        return new History(
                record.getRunsList().stream()
                        .map(run ->
                                new History.Run(run.getFirstIndex(), run.getEpoch(), run.getTerm(), run.getDigest()))
                        .toList(),
                record.getLastIndex());
    }
}
