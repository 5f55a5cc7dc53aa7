package dev.agora.core.raft;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.log.Machines;
import dev.agora.core.raft.log.RaftMeta;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.ReplicaCheck;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.raft.peer.PeerTls;
import dev.agora.core.raft.peer.RpcPort;
import dev.agora.core.raft.replication.IncomingSnapshots;
import dev.agora.core.raft.replication.NextEntry;
import dev.agora.core.raft.replication.PromptAppenders;
import dev.agora.core.raft.replication.RatisProperties;
import dev.agora.core.raft.replication.SnapshotCheck;
import dev.agora.core.raft.replication.SnapshotOffers;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.rpc.RpcDispatcher;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.UncaughtFailures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;

/** The Ratis server and the node RPC of a node, wired to each other and not started yet. Made by the thread that starts the node. */
record RaftParts(
        GrpcNodeRpc rpc,
        PeerTls tls,
        NextEntry next,
        IncomingSnapshots incoming,
        SnapshotCheck outgoing,
        Replica.Parts replica) {
    static RaftParts wire(RaftConfig settings, RaftSurroundings around) throws IOException {
        prepareProcess();
        DataDirectory directory = around.directory();
        Sources sources = around.sources();
        Identity identity = directory.identity();
        RpcDispatcher dispatcher = new RpcDispatcher();
        Function<NodeId, Optional<NodeMetadata>> said = node ->
                around.membership().view().withOtherClusters().member(node).map(Member::metadata);
        GrpcNodeRpc rpc = new GrpcNodeRpc(
                identity.node(),
                around.tls(),
                node -> said.apply(node).map(NodeMetadata::rpc),
                node -> said.apply(node).flatMap(NodeMetadata::cluster),
                dispatcher,
                settings.rpcInactivity());
        rpc.allowAcrossClusters(Standings.METHOD, Recovery.METHOD, GroupKeeper.JOIN);
        PeerTls peerTls = new PeerTls(around.tls());
        NextEntry next = new NextEntry(sources.ticker());
        IncomingSnapshots incoming = new IncomingSnapshots(sources.ticker());
        SnapshotCheck outgoing = new SnapshotCheck(
                around.applier()::damageOf,
                sources.ticker(),
                settings.electionTimeout().dividedBy(2));
        long applied = around.applier().lastApplied().index();
        Optional<ReplicaCheck> check = around.check();
        if (check.isPresent()) {
            check = Optional.of(check.get().beside(directory, applied));
        }
        LogMark mark = LogMark.open(directory.path(), identity.data());
        Machines machines = new Machines(around.applier(), mark);
        Path storage = directory.path().resolve(DataDirectory.RAFT);
        RaftPeerId peer = PeerNames.peerId(identity.founder());
        SnapshotOffers offers = new SnapshotOffers(rpc, settings.rpcTimeout(), outgoing);
        var senders = new PromptAppenders.Parts(settings, sources.ticker(), peerTls, next, offers, incoming);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(peer)
                .setStateMachineRegistry(group -> {
                    RaftMeta.mendVote(
                            storage.resolve(group.getUuid().toString()), directory.identity(), sources.clock());
                    return machines.open();
                })
                .setProperties(RatisProperties.properties(settings, around.listen(), storage))
                .setParameters(senders.parameters(new RpcPort(dispatcher, rpc, peer, peerTls)))
                .build();
        RatisProperties.afterBuild(server.getProperties(), settings, storage);
        RatisLog ratis = new RatisLog(server, settings, machines);
        incoming.serve(rpc, ratis);
        Replica.Parts replica = new Replica.Parts(ratis, new RatisGroup(ratis), mark, check);
        return new RaftParts(rpc, peerTls, next, incoming, outgoing, replica);
    }

    private static void prepareProcess() {
        ExitUtils.disableSystemExit();
        // Ratis has just set a handler of its own, which logs "Terminating" although nothing is.
        UncaughtFailures.install();
    }
}
