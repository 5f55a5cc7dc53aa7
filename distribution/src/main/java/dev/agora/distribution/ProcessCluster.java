package dev.agora.distribution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Node processes that form one cluster, with an account in it. Confined to one thread. */
public final class ProcessCluster implements AutoCloseable {
    /** The first account. */
    public static final String ADDRESS = "ledger@agora.example";

    /** The password of each account that this process makes. */
    public static final String PASSWORD =
            HexFormat.of().formatHex(RandomSource.secure().bytes(12));

    private static final int NODES = 3;

    private final List<NodeProcess> nodes;

    /** A cluster of nodes that are not started yet. */
    public ProcessCluster(List<NodeProcess> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Three nodes that are not started yet, with these options for their JVMs and these settings. */
    public static ProcessCluster ofThree(Path folder, String javaOptions, List<String> settings) {
        List<Site> sites = Site.loopback(NODES);
        List<NodeProcess> nodes = new ArrayList<>();
        for (int index = 0; index < NODES; index++) {
            List<String> own = new ArrayList<>(settings);
            own.add("--cluster.node-id=" + (index + 1));
            own.add("--seed-nodes=" + sites.get((index + 1) % NODES).seed());
            nodes.add(new NodeProcess(index + 1, sites.get(index), folder, javaOptions, own));
        }
        return new ProcessCluster(nodes);
    }

    /** Starts three nodes with these options for their JVMs, waits until they are one cluster, and makes the account. */
    static ProcessCluster start(Path folder, String javaOptions) throws Exception {
        return start(folder, javaOptions, List.of());
    }

    /** The same with more settings for each node. */
    public static ProcessCluster start(Path folder, String javaOptions, List<String> settings) throws Exception {
        ProcessCluster cluster = ofThree(folder, javaOptions, settings);
        try {
            cluster.start();
            cluster.awaitFormed();
            cluster.addAccount(ADDRESS);
            return cluster;
        } catch (Exception failed) {
            cluster.close();
            throw failed;
        }
    }

    /** Starts all nodes. */
    public void start() throws IOException {
        for (NodeProcess node : nodes) {
            node.start();
        }
    }

    /** Waits until the nodes are one cluster, with their coordinator. */
    public void awaitFormed() {
        awaitFormed(nodes.size());
    }

    /** The same where only so many of them vote. */
    public void awaitFormed(int voters) {
        awaitVoters(voters);
        awaitCoordinator();
    }

    /** Waits until all nodes know a leader, vote, and let clients in. */
    void awaitVoters() {
        awaitVoters(nodes.size());
    }

    /** The same where only so many of them vote. */
    void awaitVoters(int voters) {
        for (NodeProcess node : nodes) {
            await(
                    node,
                    "knows a leader and " + voters + " voters, and lets clients in",
                    status -> hasLeader(status) && status.path("voters").size() == voters && isOpen(status));
        }
    }

    /** Waits until all nodes have their coordinator, if they are to have one; returns its type. */
    String awaitCoordinator() {
        String type = "";
        for (NodeProcess node : nodes) {
            type = await(node, "has its coordinator", ProcessCluster::isCoordinated)
                    .path("coordinator")
                    .path("type")
                    .asText();
        }
        return type;
    }

    private static boolean isCoordinated(JsonNode status) {
        return List.of("up", "off").contains(status.at("/coordinator/state").asText());
    }

    /** Waits until what a node says of the cluster is as wanted; returns that. */
    private static JsonNode await(NodeProcess node, String wanted, Predicate<JsonNode> isSo) {
        return Patience.find("node " + node.id() + " " + wanted + "; its log is " + node.log(), () -> {
            if (!node.isRunning()) {
                throw new Patience.Exhausted("node " + node.id() + " has ended; its log is " + node.log());
            }
            return node.status().filter(isSo);
        });
    }

    /** The node that leads; waits until one does. */
    public NodeProcess leader() {
        return Patience.find(
                "a node leads", () -> nodes.stream().filter(NodeProcess::leads).findFirst());
    }

    /** Makes an account with {@link #PASSWORD}. On a slow machine a new cluster may elect once more meanwhile, and whether it was made is not known at first. */
    public void addAccount(String address) throws AdminException {
        Patience.await("account " + address + " is made", () -> isMade(address));
    }

    private boolean isMade(String address) throws AdminException {
        ObjectNode account =
                JsonNodeFactory.instance.objectNode().put("address", address).put("password", PASSWORD);
        try {
            return nodes.getFirst().ask("x:Account/add", account).path("id").canConvertToLong();
        } catch (AdminException refused) {
            if (refused.reason().contains("exists already")) {
                return true;
            }
            if (refused.reason().contains("try again") || refused.reason().contains("it may have been done")) {
                return false;
            }
            throw refused;
        }
    }

    private static boolean hasLeader(JsonNode status) {
        return status.path("leader").canConvertToInt();
    }

    /** Waits until a node lets clients in. */
    public static void awaitOpen(NodeProcess node) {
        await(node, "lets clients in", ProcessCluster::isOpen);
    }

    /** Whether the listeners for clients are open. */
    private static boolean isOpen(JsonNode status) {
        return Stream.of("lmtp", "imap", "jmap").allMatch(status.path("ports")::has);
    }

    /** A node, counted from 1. */
    public NodeProcess node(int id) {
        return nodes.get(id - 1);
    }

    /** All nodes, in the order of their numbers. */
    public List<NodeProcess> nodes() {
        return nodes;
    }

    /** Waits until a restarted node knows the leader and has applied what the others had applied when this was called; returns the last entry of that. */
    public long awaitCaughtUp(NodeProcess returned) {
        long target = nodes.stream()
                .filter(node -> node != returned)
                .mapToLong(node -> node.status().map(ProcessCluster::applied).orElse(0L))
                .max()
                .orElse(0);
        await(
                returned,
                "has applied entry " + target + " and knows a leader",
                status -> hasLeader(status) && isOpen(status) && applied(status) >= target);
        return target;
    }

    private static long applied(JsonNode status) {
        return status.path("appliedIndex").asLong();
    }

    @Override
    public void close() {
        for (NodeProcess node : nodes) {
            node.kill();
        }
    }
}
