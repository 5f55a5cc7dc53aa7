package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.LogCache;
import dev.agora.core.raft.log.RatisThreads;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * The Ratis server as its port sees it, and other nodes call it: entries pass through {@link ApplyBacklog} and {@link DurableAppends}, chunks of snapshots through {@link IncomingSnapshots},
 * both then through {@link FollowerRules}, and elections through {@link Votes}. Called by gRPC's threads; safe for all.
 */
record PeerServer(RaftServer server, ApplyBacklog backlog, DurableAppends appends, IncomingSnapshots snapshots)
        implements InvocationHandler {
    /** Enough to go on while the store takes a snapshot. */
    static final long BACKLOG_BYTES = 32L << 20;

    static RaftServer around(RaftServer server, IncomingSnapshots snapshots) {
        // Refuses an append before the leader gives it up.
        long patienceMillis =
                RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties()).toLong(TimeUnit.MILLISECONDS) / 2;
        ApplyBacklog backlog = new ApplyBacklog(BACKLOG_BYTES, Duration.ofMillis(patienceMillis));
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                new PeerServer(server, backlog, new DurableAppends(server), snapshots));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        Object first = arguments == null ? null : arguments[0];
        if (method.getName().equals("appendEntriesAsync") && first instanceof AppendEntriesRequestProto request) {
            RaftServer.Division division = division(request.getServerRequest());
            if (request.getEntriesCount() == 0) {
                appends.failAbandoned();
                return server.appendEntriesAsync(FollowerRules.heartbeat(appends.withSafeCommit(division, request)));
            }
            backlog.admit(request, division);
            if (request.getEntriesList().stream().anyMatch(LogEntryProto::hasConfigurationEntry)) {
                RatisThreads.endListenersTimer(division);
            }
            var reply = appends.append(division, request);
            LogCache.release(division, request.getEntriesList());
            return reply;
        }
        if (first instanceof InstallSnapshotRequestProto request) {
            RaftServer.Division division = division(request.getServerRequest());
            return snapshots.take(IncomingSnapshots.folder(division), request, chunk -> {
                appends.requireSettled(
                        division, TermIndex.valueOf(chunk.getSnapshotChunk().getTermIndex()));
                return FollowerRules.install(division, chunk);
            });
        }
        if (first instanceof RequestVoteRequestProto request) {
            return Votes.answer(division(request.getServerRequest()), request);
        }
        if (method.getName().equals("getProperties")) {
            return RatisProperties.ofPort(server.getProperties());
        }
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    private RaftServer.Division division(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }
}
