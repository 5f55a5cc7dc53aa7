package dev.agora.spi.tck;

import dev.agora.spi.tck.server.ServerProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The kit's hands on a server that is a program, reached at 127.0.0.1. Extend it to give {@link #inject} a foreign client, or to
 * stop or pause the server in a way of its own.
 */
public class ProcessServer implements KitServer {
    private final ServerProcess process;
    private final int port;
    private final IntFunction<Map<String, String>> settingsOfPort;

    /** @param settingsOfPort settings that lead to that port of 127.0.0.1 instead, behind which is a proxy of the kit or another server */
    public ProcessServer(ServerProcess process, int port, IntFunction<Map<String, String>> settingsOfPort) {
        this.process = process;
        this.port = port;
        this.settingsOfPort = settingsOfPort;
    }

    @Override
    public final String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public final void start() {
        process.start();
    }

    /** Kills it, because no signal ends every server in good order and soon: PostgreSQL waits for its clients after SIGTERM. */
    @Override
    public void stop() {
        kill();
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void pause() {
        process.pause();
    }

    @Override
    public void resume() {
        process.resume();
    }

    @Override
    public final Optional<Map<String, String>> settingsVia(InetSocketAddress other) {
        return Optional.of(settingsOfPort.apply(other.getPort()));
    }

    @Override
    public final Optional<InetSocketAddress> socket() {
        return Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }
}
