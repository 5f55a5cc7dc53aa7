package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.junit.jupiter.api.Test;

/** What a follower confirms, and whom it takes for the voters, when leaders change. */
class FollowerRulesTest extends OnFollower {

    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void confirmsNoEntryThatTheCandidateOfItsVoteLacks() throws Exception {
        // Method: a reader of the log holds the append up, after Ratis has checked its term. The vote comes then.
        FutureTask<Boolean> confirmation = new FutureTask<>(() -> {
            append(2, entry(2, 2));
            return true;
        });
        try (var _ = ((RaftLogBase) division.getRaftLog()).readLock()) {
            Thread appending = Thread.ofPlatform().start(confirmation);
            await().atMost(LONG)
                    .until(() -> Stream.of(appending.getStackTrace())
                            .anyMatch(frame -> frame.getMethodName().equals("appendImpl")));

            assertThat(grants(request("leader", 3, LAST))).isTrue();
        }

        assertThat(confirmation).failsWithin(LONG).withThrowableThat().withMessageContaining("term 2 ended");
    }

    @Test
    void knowsTheVotersOfEntriesThatReplaceOthers() throws IOException {
        append(3, members(3, 1, "leader", "follower"), members(3, 2, "leader", "follower", "anna"));

        assertThat(voters()).containsExactlyInAnyOrder("leader", "follower", "anna");
    }

    @Test
    void forgetsTheVotersOfAnEntryThatIsReplaced() throws IOException {
        append(2, members(2, 2, "leader", "follower", "anna"));

        append(3, entry(3, 1));

        assertThat(voters()).containsExactlyInAnyOrder("leader", "follower");
    }

    @Test
    void keepsItsVotersWhenAnEarlierEntryComesAgain() throws IOException {
        append(2, members(2, 2, "leader", "follower", "anna"));

        append(2, entry(2, 1));

        assertThat(voters()).contains("anna");
    }

    @Test
    void keepsTheVotersOfASnapshotUntilTheLogNamesOthers() throws IOException {
        FollowerRules.install(
                division, chunk(3, members(3, 9, "leader", "follower", "anna")).build());

        append(3, entry(3, 2), entry(3, 3));
        assertThat(voters()).contains("anna");

        append(3, members(3, 4, "leader", "follower", "ben"));
        assertThat(voters()).containsExactlyInAnyOrder("leader", "follower", "ben");
    }

    @Test
    void takesNoVotersFromAFormerLeader() throws IOException {
        var reply = FollowerRules.install(
                division, chunk(1, members(1, 0, "follower")).build());

        assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.NOT_LEADER);
        assertThat(voters()).containsExactlyInAnyOrder("leader", "follower");
    }

    @Test
    void discardsALogThatContradictsTheSnapshot() throws IOException {
        append(2, entry(2, 2), entry(2, 3), entry(2, 4));
        var last = chunk(3, members(3, 2, "leader", "follower"));
        last.getSnapshotChunkBuilder().setDone(true);

        assertThat(FollowerRules.install(division, last.build()).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);

        assertThat(division.getRaftLog().getTermIndex(2)).isNull();
        append(3, entry(3, 4));
    }

    @Test
    void installsNoSnapshotOverALogThatCannotBeTruncated() throws IOException {
        append(2, entry(2, 2), entry(2, 3), entry(2, 4), entry(2, 5));
        Path segment = division.getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath()
                .resolve("log_inprogress_0");
        Files.delete(segment);
        Files.createDirectory(segment);
        var last = chunk(3, members(3, 2, "leader", "follower"));
        last.getSnapshotChunkBuilder().setDone(true);

        assertThatIOException()
                .isThrownBy(() -> FollowerRules.install(division, last.build()))
                .withMessageContaining("from 3 on cannot be removed");
    }

    @Test
    void needsNoSnapshotWhoseLastEntryItsLogHas() throws IOException {
        append(3, entry(3, 2), entry(3, 3), entry(3, 4));
        var last = chunk(3, members(3, 2, "leader", "follower"));
        last.getSnapshotChunkBuilder().setDone(true);

        InstallSnapshotResult result =
                FollowerRules.install(division, last.build()).getResult();

        assertThat(division.getRaftLog().getFlushIndex()).isEqualTo(4);
        assertThat(result).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        append(3, entry(3, 4));
        append(3, entry(3, 5));
    }

    @Test
    void opensAgainDuringACopyWhoseVotersContradictItsLog() throws IOException {
        append(2, members(2, 2, "leader", "follower", "anna"));
        FollowerRules.install(
                division, chunk(3, members(3, 2, "leader", "follower")).build());

        restart();

        assertThat(voters()).containsExactlyInAnyOrder("leader", "follower");
    }

    @Test
    void letsItsFirstEntryBeReplacedAfterAHeartbeat() throws IOException {
        var heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from("leader"))
                .setLeaderTerm(3)
                .setLeaderCommit(5);
        assertThat(port.appendEntriesAsync(heartbeat.build())).succeedsWithin(LONG);

        append(3, members(3, 0, "leader", "follower"));

        assertThat(division.getRaftLog().getLastEntryTermIndex().getTerm()).isEqualTo(3);
    }

    private static InstallSnapshotRequestProto.Builder chunk(long leaderTerm, LogEntryProto.Builder members) {
        var request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(from("leader"))
                .setLeaderTerm(leaderTerm)
                .setLastRaftConfigurationLogEntryProto(members);
        request.getSnapshotChunkBuilder().setRequestId("copy").setTermIndex(SNAPSHOT.toProto());
        return request;
    }

    private List<String> voters() {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(voter -> voter.getId().toString())
                .toList();
    }
}
