package dev.agora.coordinator.redis;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.DefaultNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Resolves names for the client library, and lets no connection be tried before the call that asks for it has returned.
 * Lettuce 7.7 starts to connect, and then looks for the handler that will tell how the handshake went; when the asking thread is
 * slower than the server's refusal, that handler is gone, and the refusal is reported as "RedisHandshakeHandler not registered".
 */
final class ConnectGate extends AddressResolverGroup<InetSocketAddress> {
    private volatile CompletableFuture<Integer> asked = CompletableFuture.completedFuture(0);

    /** Runs {@code connect}, whose connection is tried when it has returned, at the name's address whose {@code turn} it is; one caller at a time. */
    synchronized <T> T holding(int turn, Supplier<T> connect) {
        CompletableFuture<Integer> returned = new CompletableFuture<>();
        asked = returned;
        try {
            return connect.get();
        } finally {
            returned.complete(turn);
        }
    }

    /** The platform's resolver, behind the gate; Lettuce has it resolve numeric addresses too. */
    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
        return new DefaultNameResolver(executor) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                var _ = asked.thenAcceptAsync(turn -> choose(host, turn, promise), executor);
            }
        }.asAddressResolver();
    }

    private static void choose(String host, int turn, Promise<InetAddress> promise) {
        try {
            InetAddress[] all = InetAddress.getAllByName(host);
            promise.trySuccess(all[Math.floorMod(turn, all.length)]);
        } catch (UnknownHostException unknown) {
            promise.tryFailure(unknown);
        }
    }
}
