package dev.agora.spi.tck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.tck.fault.TcpFaultProxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The outage of a server, which all nodes notice; its links go through a proxy when the backend lets itself be led there. */
final class ServerOutage implements Outage {
    /** How long a server may go on after its pause began: on a busy machine a signal takes a while to stop all threads. */
    private static final Duration FREEZING = Duration.ofSeconds(3);

    /** A server counts as frozen when a probe has not arrived after this time. */
    private static final Duration SILENCE = Duration.ofMillis(300);

    private final KitServer server;
    private final @Nullable TcpFaultProxy proxy;
    private final List<TckNode> nodes;
    private boolean paused;

    ServerOutage(Bench bench, KitServer server) throws Exception {
        this.server = server;
        server.start();
        Optional<InetSocketAddress> socket = server.socket();
        TcpFaultProxy made = socket.isPresent() ? TcpFaultProxy.to(socket.get(), 1) : null;
        Map<String, String> settings =
                made == null ? Map.of() : server.settingsVia(made.address()).orElse(Map.of());
        if (settings.isEmpty()) {
            settings = bench.kit().settings();
            TcpFaultProxy unused = made;
            made = null;
            if (unused != null) {
                unused.close();
            }
        }
        proxy = made;
        nodes = bench.cluster(Bench.NODES, settings);
    }

    @Override
    public List<TckNode> nodes() {
        return nodes;
    }

    @Override
    public List<TckNode> receivers() {
        return Bench.others(nodes);
    }

    @Override
    public List<TckNode> witnesses() {
        return nodes;
    }

    @Override
    public List<String> named() {
        TcpFaultProxy between = proxy;
        return List.of(
                between == null
                        ? server.address()
                        : Integer.toString(between.address().getPort()));
    }

    @Override
    public void stop() throws Exception {
        server.stop();
    }

    @Override
    public void kill() throws Exception {
        server.kill();
    }

    @Override
    public void start() throws Exception {
        server.start();
    }

    @Override
    public void move() throws Exception {
        server.move();
    }

    @Override
    public void pause() throws Exception {
        freeze();
        long end = System.nanoTime() + FREEZING.toNanos();
        while (carriesAProbe()) {
            assertThat(System.nanoTime() - end)
                    .withFailMessage(
                            "payloads still arrive %d s after pause() of the kit's server() returned, so this check would test"
                                    + " nothing: pause() must freeze every process and thread that serves a connection",
                            FREEZING.toSeconds())
                    .isNegative();
        }
    }

    @Override
    public void resume() throws Exception {
        server.resume();
        paused = false;
    }

    @Override
    public void swallow() throws Exception {
        TcpFaultProxy between = proxy;
        if (between == null) {
            freeze(); // Without a probe: the coordinator must notice the silence by itself.
        } else {
            between.swallow();
        }
    }

    @Override
    public void heal() throws Exception {
        TcpFaultProxy between = proxy;
        if (between == null) {
            resume();
        } else {
            between.halfOpen(); // A dropped NAT entry sends no reset, which would free a client that waits for ever.
            between.pass();
        }
    }

    @Override
    public void cut() {
        if (proxy != null) {
            proxy.cut();
        }
    }

    @Override
    public void end() throws Exception {
        if (paused) {
            resume();
        }
        TcpFaultProxy between = proxy;
        if (between != null) {
            between.close();
        }
        server.start();
    }

    private void freeze() throws Exception {
        paused = true;
        server.pause();
    }

    /** The call is timed, because a publish that blocks until its link is given up would hide from the check that follows. */
    private boolean carriesAProbe() throws InterruptedException {
        TckNode sender = nodes.getFirst();
        receivers().forEach(TckNode::hearAnew);
        long before = System.nanoTime();
        sender.probe();
        assertThat(Duration.ofNanos(System.nanoTime() - before))
                .as("a call of publish while the server is frozen")
                .isLessThan(PressureChecks.CALL_BOUND);
        TimeUnit.NANOSECONDS.sleep(SILENCE.toNanos());
        return receivers().stream().anyMatch(node -> node.heard().contains(sender.id()));
    }
}
