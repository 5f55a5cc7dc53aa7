package dev.agora.distribution.mail;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.agora.core.rpc.RpcMethods;
import dev.agora.distribution.NodePorts;
import dev.agora.distribution.Patience;
import dev.agora.distribution.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;

/** A cluster of Debian's etcd with its defaults, so without TLS, and a client of its gRPC API. Source: etcd's rpc.proto for the numbers of fields. */
final class Etcd implements AutoCloseable {
    private static final MethodDescriptor<byte[], byte[]> PUT = method("etcdserverpb.KV/Put");
    private static final MethodDescriptor<byte[], byte[]> STATUS = method("etcdserverpb.Maintenance/Status");
    private static final int PUT_KEY = 1;
    private static final int PUT_VALUE = 2;
    private static final int STATUS_HEADER = 1;
    private static final int STATUS_LEADER = 4;
    private static final int HEADER_MEMBER = 2;

    private final Processes members = new Processes();
    private final List<ManagedChannel> channels = new ArrayList<>();

    /** Starts so many members, with their data and logs in an empty folder. */
    Etcd(Path folder, int count) throws IOException {
        List<NodePorts> all = Site.loopback(count).stream().map(Site::ports).toList();
        String cluster =
                all.stream().map(ports -> ports.rpc() + "=" + url(ports.rpc())).collect(Collectors.joining(","));
        for (NodePorts ports : all) {
            members.start(
                    folder.resolve(ports.rpc() + ".log"),
                    List.of(
                            "etcd",
                            "--name=" + ports.rpc(),
                            "--data-dir=" + folder.resolve(Integer.toString(ports.rpc())),
                            "--listen-peer-urls=" + url(ports.rpc()),
                            "--initial-advertise-peer-urls=" + url(ports.rpc()),
                            "--listen-client-urls=" + url(ports.bus()),
                            "--advertise-client-urls=" + url(ports.bus()),
                            "--initial-cluster=" + cluster));
            channels.add(NettyChannelBuilder.forAddress("127.0.0.1", ports.bus())
                    .usePlaintext()
                    .directExecutor()
                    .build());
        }
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    /** Callers that each put the value under one of the keys, again and again, at the leader. Waits until there is one. */
    Load.Caller putting(List<String> keys, String value) throws IOException {
        ManagedChannel leader = Patience.find("etcd has a leader", this::leader);
        return (number, goesOn) -> {
            byte[] request = UnknownFieldSet.newBuilder()
                    .addField(PUT_KEY, text(keys.get(number % keys.size())))
                    .addField(PUT_VALUE, text(value))
                    .build()
                    .toByteArray();
            do {
                ClientCalls.blockingUnaryCall(leader, PUT, CallOptions.DEFAULT, request);
            } while (goesOn.getAsBoolean());
        };
    }

    private static Field text(String text) {
        return Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
    }

    private Optional<ManagedChannel> leader() throws IOException {
        for (ManagedChannel channel : channels) {
            UnknownFieldSet status;
            try {
                status = UnknownFieldSet.parseFrom(
                        ClientCalls.blockingUnaryCall(channel, STATUS, CallOptions.DEFAULT, new byte[0]));
            } catch (StatusRuntimeException starting) {
                return Optional.empty();
            }
            UnknownFieldSet header = UnknownFieldSet.parseFrom(
                    status.getField(STATUS_HEADER).getLengthDelimitedList().getFirst());
            if (header.getField(HEADER_MEMBER).equals(status.getField(STATUS_LEADER))) {
                return Optional.of(channel);
            }
        }
        return Optional.empty();
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        return RpcMethods.descriptor("bytes").toBuilder()
                .setFullMethodName(name)
                .build();
    }

    /** Idempotent. */
    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        members.close();
    }
}
