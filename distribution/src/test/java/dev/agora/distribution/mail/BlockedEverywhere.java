package dev.agora.distribution.mail;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.LineConnection;
import dev.agora.distribution.NodeProcess;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.DoubleFunction;

/**
 * Time from the request to block an address, made to one of 16 nodes, until the last of them has cut the connection that the address had there: three replicas and thirteen
 * front ends. The replicas are measured alone first, which shows what part of the time is that of nodes sharing one machine.
 */
final class BlockedEverywhere implements Row {
    private static final int REPLICAS = 3;
    private static final int FRONT_ENDS = 13;
    private static final int UNHEEDED = 5;
    private static final int BLOCKS = 50;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration PACE = Duration.ofMillis(200);
    private static final double P99 = 0.99;

    @Override
    public String name() {
        return "blocks";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        List<NodeProcess> nodes = new ArrayList<>(stage.agora(REPLICAS));
        List<Figure> figures =
                new ArrayList<>(figures("3 nodes, with a coordinator", times(stage, nodes, 1), _ -> Bar.NONE));
        // Many on one machine would compile for minutes.
        nodes.addAll(stage.frontEnds(nodes.getFirst(), FRONT_ENDS, "-XX:TieredStopAtLevel=1"));
        figures.addAll(
                figures("16 nodes, with a coordinator", times(stage, nodes, 2), p99 -> Bar.atMost(p99, 20, "ms")));
        nodes.getFirst().run("coordinator", "set", "--type", "Disabled");
        figures.addAll(figures("16 nodes, without one", times(stage, nodes, 3), p99 -> Bar.atMost(p99, 500, "ms")));
        return figures;
    }

    private static List<Figure> figures(String how, Times times, DoubleFunction<Bar> bar) {
        String what = "address blocked → cut off on all of " + how + ", ";
        return List.of(
                Figure.of(what + "p50", "ms", Double.NaN, times.median(), Bar.NONE),
                Figure.of(what + "p99", "ms", Double.NaN, times.at(P99), bar.apply(times.at(P99))));
    }

    private static Times times(Stage stage, List<NodeProcess> nodes, int series) throws Exception {
        List<Integer> ports =
                nodes.stream().map(node -> Stage.door(node).imap()).toList();
        stage.pass(stage.scale().warmUp()); // Nodes that have just started still compile.
        Times times = new Times();
        for (int block = 1; block <= UNHEEDED + BLOCKS; block++) {
            long time = block(nodes.getLast(), ports, InetAddress.ofLiteral("127.0." + series + "." + block));
            if (block > UNHEEDED) {
                times.add(time);
            }
            stage.pass(PACE);
        }
        return times;
    }

    private static long block(NodeProcess asked, List<Integer> ports, InetAddress client) throws Exception {
        List<LineConnection> connections = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int port : ports) {
                LineConnection connection = LineConnection.from(client, port, LIMIT);
                connections.add(connection);
                connection.read();
            }
            List<Future<Long>> ends = connections.stream()
                    .map(connection -> threads.submit(() -> awaitEnd(connection)))
                    .toList();
            ObjectNode address = JsonNodeFactory.instance.objectNode().put("address", client.getHostAddress());
            long begun = Ticker.system().nanos();
            asked.ask("x:BlockedAddress/block", address.put("reason", "measured"));
            long last = begun;
            for (Future<Long> end : ends) {
                last = Math.max(last, end.get());
            }
            return last - begun;
        } finally {
            for (LineConnection connection : connections) {
                connection.close();
            }
        }
    }

    private static long awaitEnd(LineConnection connection) throws IOException {
        try {
            throw new IOException("a blocked address was told " + connection.read());
        } catch (EOFException | SocketException cut) {
            return Ticker.system().nanos();
        }
    }
}
