package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.core.raft.TestRaftConfig;
import dev.agora.core.runtime.Ticker;
import dev.agora.spi.tck.TestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle.State;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A follower of Ratis with a real log that ends with {@link #LAST}. The test plays its leaders and the candidates. */
abstract class OnFollower {

    static final TermIndex LAST = TermIndex.valueOf(2, 1);

    /** The end of the only snapshot that it can install. */
    static final TermIndex SNAPSHOT = TermIndex.valueOf(3, 3);

    private static final Duration NEVER = Duration.ofHours(1);
    private static final RaftGroupId GROUP = RaftGroupId.randomId();

    @TempDir
    private Path folder = Path.of("");

    private RaftServer ratis;

    /** The server as other nodes reach it. */
    RaftServer port;

    RaftServer.Division division;

    @BeforeEach
    void takeTwoEntries() throws IOException {
        start(StartupOption.FORMAT);
        append(2, members(2, 0, "leader", "follower"), entry(2, 1));
    }

    @AfterEach
    void stop() throws IOException {
        ratis.close();
    }

    void restart() throws IOException {
        ratis.close();
        start(StartupOption.RECOVER);
    }

    private void start(StartupOption option) throws IOException {
        RaftProperties properties = RatisProperties.properties(
                TestRaftConfig.timeouts(NEVER, NEVER, NEVER),
                new HostPort("127.0.0.1", TestContext.freePort()),
                folder);
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.GRPC);
        ratis = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("follower"))
                .setGroup(RaftGroup.valueOf(GROUP, peer("leader"), peer("follower")))
                .setOption(option)
                .setStateMachine(new Nothing())
                .setProperties(properties)
                .build();
        ratis.start();
        port = PeerServer.around(ratis, new IncomingSnapshots(Ticker.system()));
        division = ratis.getDivision(GROUP);
    }

    /** Sends entries that are not committed, and expects them to be confirmed. */
    void append(long leaderTerm, LogEntryProto.Builder... entries) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from("leader"))
                .setLeaderTerm(leaderTerm)
                .setLeaderCommit(-1);
        Stream.of(entries).forEach(request::addEntries);
        long before = entries[0].getIndex() - 1;
        if (before >= 0) {
            request.setPreviousLog(
                    Objects.requireNonNullElse(division.getRaftLog().getTermIndex(before), SNAPSHOT)
                            .toProto());
        }
        assertThat(port.appendEntriesAsync(request.build()).join().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    boolean grants(RequestVoteRequestProto.Builder request) throws IOException {
        return port.requestVote(request.build()).getServerReply().getSuccess();
    }

    static RequestVoteRequestProto.Builder request(String candidate, long term, TermIndex last) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(from(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto());
    }

    static LogEntryProto.Builder entry(long term, long index) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        entry.getStateMachineLogEntryBuilder().setClientId(GROUP.toByteString()).setCallId(index);
        return entry;
    }

    static LogEntryProto.Builder members(long term, long index, String... voters) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        Stream.of(voters)
                .forEach(voter -> entry.getConfigurationEntryBuilder()
                        .addPeers(peer(voter).getRaftPeerProto()));
        return entry;
    }

    static RaftPeer peer(String name) {
        return RaftPeer.newBuilder().setId(name).setAddress("127.0.0.1:1").build();
    }

    static RaftRpcRequestProto.Builder from(String sender) {
        return ClientProtoUtils.toRaftRpcRequestProtoBuilder(
                RaftGroupMemberId.valueOf(RaftPeerId.valueOf(sender), GROUP), RaftPeerId.valueOf("follower"));
    }

    /** A state without content. */
    private static final class Nothing extends BaseStateMachine {
        @Override
        public void pause() {
            Stream.of(State.STARTING, State.RUNNING, State.PAUSING, State.PAUSED)
                    .forEach(getLifeCycle()::transition);
        }

        @Override
        public @Nullable SnapshotInfo getLatestSnapshot() {
            return getLifeCycleState() == State.PAUSED ? new FileListSnapshotInfo(List.of(), SNAPSHOT) : null;
        }
    }
}
