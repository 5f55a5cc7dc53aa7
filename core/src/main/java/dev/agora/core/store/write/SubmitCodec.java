package dev.agora.core.store.write;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.ResultCodec;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.store.OperationRecord;
import dev.agora.core.wireformat.store.SubmitBatchRecord;
import dev.agora.core.wireformat.store.SubmitRepliesRecord;
import dev.agora.core.wireformat.store.SubmitReplyRecord;
import java.util.List;
import java.util.Optional;

/** Bytes of forwarded operations and of their answers. Pure. */
final class SubmitCodec {
    private SubmitCodec() {}

    static byte[] requests(List<OperationRecord> operations) {
        return RowCodec.seal(
                SubmitBatchRecord.newBuilder().addAllOperations(operations).build());
    }

    static List<Operation> requests(byte[] bytes) {
        return RowCodec.open(SubmitBatchRecord.parser(), bytes).getOperationsList().stream()
                .map(CommandCodec::operation)
                .toList();
    }

    static byte[] replies(List<CommitOutcome<Applied>> outcomes) {
        return RowCodec.seal(SubmitRepliesRecord.newBuilder()
                .addAllReplies(outcomes.stream().map(SubmitCodec::record).toList())
                .build());
    }

    static List<CommitOutcome<Applied>> replies(byte[] bytes) {
        return RowCodec.open(SubmitRepliesRecord.parser(), bytes).getRepliesList().stream()
                .map(SubmitCodec::outcome)
                .toList();
    }

    private static SubmitReplyRecord record(CommitOutcome<Applied> outcome) {
        SubmitReplyRecord.Builder record = SubmitReplyRecord.newBuilder();
        switch (outcome) {
            case CommitOutcome.Committed<Applied>(Applied applied) -> record.setApplied(ResultCodec.record(applied));
            case CommitOutcome.Rejected<Applied>(String reason) -> record.setRejected(reason);
            case CommitOutcome.NotLeader<Applied>(Optional<NodeId> leader) ->
                record.setNotLeader(leader.map(NodeId::value).orElse(0));
            case CommitOutcome.Unknown<Applied>(String reason) -> record.setUnknown(reason);
        }
        return record.build();
    }

    private static CommitOutcome<Applied> outcome(SubmitReplyRecord record) {
        return switch (record.getOutcomeCase()) {
            case APPLIED -> new CommitOutcome.Committed<>(ResultCodec.applied(record.getApplied()));
            case REJECTED -> new CommitOutcome.Rejected<>(record.getRejected());
            case NOT_LEADER ->
                new CommitOutcome.NotLeader<>(
                        record.getNotLeader() > 0 ? Optional.of(new NodeId(record.getNotLeader())) : Optional.empty());
            case UNKNOWN -> new CommitOutcome.Unknown<>(record.getUnknown());
            case OUTCOME_NOT_SET -> new CommitOutcome.Unknown<>("the leader's answer is of a kind not known here");
        };
    }
}
