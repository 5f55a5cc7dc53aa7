package dev.agora.distribution.faults;

import dev.agora.distribution.NodePorts;
import dev.agora.distribution.Site;
import dev.agora.spi.tck.fault.Direction;
import dev.agora.spi.tck.fault.TcpFaultProxy;
import dev.agora.spi.tck.fault.UdpFaultProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Loopback addresses and a proxy for each direction between two nodes, for machines that permit no namespaces. Nodes know each other by name, and
 * each has a hosts file of its own that leads it to its proxies. Zenoh does not read that file, so there is no coordinator, and events travel by node
 * calls. Needs Linux, where all of 127.0.0.0/8 is local.
 */
final class ProxyNetwork implements Network {
    private static final int MOVED_BY = 100;

    private final Path folder;
    private final List<NodePorts> ports;
    private final List<Integer> hosts = new ArrayList<>();
    private final Map<Link, Proxies> links = new HashMap<>();

    private record Link(int from, int to) {}

    private record Proxies(TcpFaultProxy tcp, UdpFaultProxy udp) {}

    private ProxyNetwork(Path folder, List<NodePorts> ports) {
        this.folder = folder;
        this.ports = ports;
    }

    /** Makes the proxies; the hosts files are written into {@code folder}. */
    static ProxyNetwork create(int nodes, Path folder) throws IOException {
        ProxyNetwork network = new ProxyNetwork(
                folder, Site.loopback(nodes).stream().map(Site::ports).toList());
        try {
            for (int node = 1; node <= nodes; node++) {
                network.hosts.add(node);
            }
            for (int node = 1; node <= nodes; node++) {
                network.connect(node);
            }
            return network;
        } catch (IOException failed) {
            network.close();
            throw failed;
        }
    }

    private int host(int node) {
        return hosts.get(node - 1);
    }

    private String listens(int node) {
        return "127.77.0." + host(node);
    }

    private String name(int node) {
        return "node-" + host(node) + ".agora.test";
    }

    /** The address at which one node finds the other. */
    private String proxied(int from, int to) {
        return "127.77." + from + "." + host(to);
    }

    /** Puts proxies before a node, one for each other node. */
    private void connect(int to) throws IOException {
        int port = ports.get(to - 1).rpc();
        InetSocketAddress node = new InetSocketAddress(listens(to), port);
        for (int from = 1; from <= hosts.size(); from++) {
            if (from != to) {
                InetSocketAddress front = new InetSocketAddress(proxied(from, to), port);
                links.put(
                        new Link(from, to),
                        new Proxies(
                                TcpFaultProxy.between(front, node, from), UdpFaultProxy.between(front, node, from)));
            }
        }
    }

    @Override
    public Site site(int node) {
        return new Site(
                name(node),
                listens(node),
                ports.get(node - 1),
                List.of(
                        "env",
                        "JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=" + hostsFile(node),
                        "AGORA_CLUSTER_BIND_ADDR=" + listens(node),
                        "AGORA_COORDINATOR_TYPE=Disabled"),
                "127.0.0.1");
    }

    private Path hostsFile(int node) {
        Path file = folder.resolve("node-" + node + ".hosts");
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost", listens(node) + " " + name(node)));
        for (int other = 1; other <= hosts.size(); other++) {
            if (other != node) {
                lines.add(proxied(node, other) + " " + name(other));
            }
        }
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(file + " cannot be written", e);
        }
        return file;
    }

    @Override
    public Site move(int node) throws IOException {
        disconnect(node);
        hosts.set(node - 1, host(node) > MOVED_BY ? node : node + MOVED_BY);
        connect(node);
        return site(node);
    }

    private void disconnect(int to) {
        for (int from = 1; from <= hosts.size(); from++) {
            Proxies before = links.remove(new Link(from, to));
            if (before != null) {
                before.tcp().close();
                before.udp().close();
            }
        }
    }

    @Override
    public void cut(int from, int to) {
        Proxies there = proxies(from, to);
        there.tcp().swallow(Direction.TO_SERVER);
        there.udp().cut(Direction.TO_SERVER);
        Proxies back = proxies(to, from);
        back.tcp().swallow(Direction.TO_CLIENT);
        back.udp().cut(Direction.TO_CLIENT);
    }

    @Override
    public void forgetConnections() {
        links.values().forEach(each -> each.tcp().halfOpen());
    }

    @Override
    public void lose(int from, int to, Loss loss) throws IOException {
        throw new IOException("proxies cannot lose single packets: run this fault as root, with iproute2 and nftables");
    }

    @Override
    public void narrow(int megabits) throws IOException {
        throw new IOException("proxies have no bandwidth: run this fault as root, with iproute2 and nftables");
    }

    /** Delays all that a node sends or receives, until {@link #heal}. */
    void delay(int node, Duration oneWay) {
        links.forEach((link, each) -> {
            if (link.from == node || link.to == node) {
                each.tcp().delay(oneWay, Direction.values());
                each.udp().delay(oneWay, Direction.values());
            }
        });
    }

    private Proxies proxies(int from, int to) {
        Proxies found = links.get(new Link(from, to));
        if (found == null) {
            throw new IllegalArgumentException("no link from node " + from + " to node " + to);
        }
        return found;
    }

    /** Lets all pass again; connections whose bytes were swallowed are reset, as they can't go on. */
    @Override
    public void heal() {
        for (Proxies each : links.values()) {
            each.tcp().cut();
            each.tcp().pass();
            each.udp().pass();
        }
    }

    @Override
    public void close() {
        for (int node = 1; node <= hosts.size(); node++) {
            disconnect(node);
        }
    }
}
