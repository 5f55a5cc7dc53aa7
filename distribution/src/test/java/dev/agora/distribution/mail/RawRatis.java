package dev.agora.distribution.mail;

import dev.agora.distribution.Patience;
import dev.agora.distribution.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/**
 * A group of Ratis that applies nothing and has no TLS. Like Agora's, it logs no metadata and does not pause between appends. The leader runs in this process, so
 * that its callers need no socket; each follower is a process of its own.
 */
final class RawRatis implements AutoCloseable {
    private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 1));

    private final Processes followers = new Processes();
    private final RaftServer leader;

    /** Starts so many members, with their data and logs in an empty folder. */
    RawRatis(Path folder, int count) throws IOException {
        List<String> ports = Site.loopback(count).stream()
                .map(site -> Integer.toString(site.ports().rpc()))
                .toList();
        leader = serve(folder, ports.getFirst(), ports);
        for (String port : ports.subList(1, count)) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    RawRatis.class.getName(),
                    folder.toString(),
                    port));
            command.addAll(ports);
            followers.start(folder.resolve(port + ".log"), command);
        }
    }

    /** Runs a follower until it is killed: {@code FOLDER PORT PORT-OF-EACH-MEMBER ...}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var _ = serve(Path.of(arguments[0]), arguments[1], List.of(arguments).subList(2, arguments.length));
        Thread.currentThread().join();
    }

    /** A member is named after its port. The first one has the priority that makes it the leader. */
    private static RaftServer serve(Path folder, String port, List<String> ports) throws IOException {
        RaftProperties settings = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                settings, List.of(folder.resolve(port).toFile()));
        RaftServerConfigKeys.Log.setLogMetadataEnabled(settings, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(settings, TimeDuration.ZERO);
        RaftServerConfigKeys.Rpc.setTimeoutMin(settings, TimeDuration.ONE_SECOND);
        RaftServerConfigKeys.Rpc.setTimeoutMax(settings, TimeDuration.ONE_SECOND.multiply(1.5));
        RaftServerConfigKeys.RetryCache.setExpiryTime(settings, TimeDuration.ONE_SECOND);
        GrpcConfigKeys.Server.setPort(settings, Integer.parseInt(port));
        List<RaftPeer> peers = ports.stream()
                .map(each -> RaftPeer.newBuilder()
                        .setId(each)
                        .setAddress("127.0.0.1:" + each)
                        .setPriority(each.equals(ports.getFirst()) ? 1 : 0)
                        .build())
                .toList();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(port))
                .setGroup(RaftGroup.valueOf(GROUP, peers))
                .setProperties(settings)
                .setStateMachine(new BaseStateMachine())
                .build();
        server.start();
        return server;
    }

    /** The number of a follower's process. Waits until this process leads. */
    long follower() throws IOException {
        awaitLeader();
        return followers.last();
    }

    private void awaitLeader() throws IOException {
        Patience.await(
                "Ratis has its leader",
                () -> leader.getDivision(GROUP).getInfo().isLeaderReady());
    }

    /** Callers that each append the value as an entry of its own, again and again. Waits until this process leads. */
    Load.Caller appending(String value) throws IOException {
        awaitLeader();
        ClientId client = ClientId.randomId();
        AtomicLong calls = new AtomicLong();
        Message entry = Message.valueOf(value);
        return (_, goesOn) -> {
            do {
                RaftClientReply reply = leader.submitClientRequest(RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(leader.getId())
                        .setGroupId(GROUP)
                        .setCallId(calls.incrementAndGet())
                        .setMessage(entry)
                        .setType(RaftClientRequest.writeRequestType())
                        .build());
                if (!reply.isSuccess()) {
                    throw new IOException("Ratis refused an entry", reply.getException());
                }
            } while (goesOn.getAsBoolean());
        };
    }

    /** Idempotent. */
    @Override
    public void close() throws IOException {
        try (followers) {
            leader.close();
        }
    }
}
