package dev.agora.core.rpc;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.apache.ratis.thirdparty.io.grpc.Drainable;
import org.apache.ratis.thirdparty.io.grpc.KnownLength;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/** Describes our methods to gRPC, for caller and server: one request and one answer, both plain bytes. Stateless. */
public final class RpcMethods {
    /** Name of the gRPC service whose methods are ours. */
    public static final String SERVICE = "agora.NodeRpc";

    /** After so long a silence either end of a connection sends a ping; gRPC allows no shorter time. */
    public static final Duration PING_AFTER = Duration.ofSeconds(10);

    /** A connection is closed when its other end owes a sign of life for so long. */
    public static final Duration SILENCE_LIMIT = Duration.ofSeconds(14);

    /** The cluster that a call is meant for. A certificate names a node and a key, and another cluster may have both (ADR 148). */
    static final Metadata.Key<String> CLUSTER = Metadata.Key.of("agora-cluster", Metadata.ASCII_STRING_MARSHALLER);

    private RpcMethods() {}

    /** The descriptor of a method such as {@code bus-hello}. */
    public static MethodDescriptor<byte[], byte[]> descriptor(String method) {
        return MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(SERVICE + "/" + method)
                .build();
    }

    /** Bytes as they are. */
    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new Outgoing(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                if (!(stream instanceof KnownLength)) {
                    return stream.readAllBytes();
                }
                byte[] bytes = new byte[stream.available()];
                new DataInputStream(stream).readFully(bytes);
                return bytes;
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }

    /** Goes into gRPC's buffers in one piece, instead of through a buffer of 8 KiB that is made for each call. */
    private static final class Outgoing extends ByteArrayInputStream implements Drainable {
        Outgoing(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int rest = count - pos;
            target.write(buf, pos, rest);
            pos = count;
            return rest;
        }
    }
}
