package dev.agora.benchmarks;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.spi.tck.TestContext;
import dev.agora.spi.tck.server.ServerHome;
import dev.agora.spi.tck.server.ServerPlan;
import dev.agora.spi.tck.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A broker on a port of the loopback: the distribution's {@code broker} script, run as a server of the conformance kit. The kit can freeze it, and ends it
 * with this JVM. The distribution's {@code BrokerProcess} does neither; it ships in the archive, so it cannot use the kit.
 */
public record Broker(int port, ServerProcess server, Path data) implements AutoCloseable {
    /** Starts one of a kind that the script knows, with more in the script's environment. */
    public static Broker start(String kind, Path script, Path folder, Map<String, String> environment)
            throws IOException {
        int port = TestContext.freePort();
        Path data = Files.createDirectories(folder).toAbsolutePath().resolve("broker");
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(script.toAbsolutePath().toString(), kind, Integer.toString(port), data.toString()));
        ServerProcess server = ServerHome.local().server(ServerPlan.of(command, folder, port));
        server.start();
        return new Broker(port, server, data);
    }

    /** Kills it and removes what it stored; its log stays. */
    @Override
    public void close() {
        server.close();
        try {
            DurableFiles.deleteTree(data);
        } catch (IOException failure) {
            throw new UncheckedIOException("what the broker stored in " + data + " cannot be removed", failure);
        }
    }
}
