package dev.agora.distribution.mail;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.certificate.acme.Pebble;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The servers of one row. Its close ends them and removes what they wrote. Rows run on the benchmark's thread; the close may come from another one when the
 * benchmark is interrupted.
 */
final class Stage implements AutoCloseable {
    private static final int ACCOUNTS = 16;
    private static final int FIRST_FRONT_END = 100;

    private final Path folder;
    private final Scale scale;
    private final Letters letters = new Letters();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final List<AutoCloseable> servers = new ArrayList<>();
    private boolean keepsLogs;

    Stage(Scale scale) throws IOException {
        this.scale = scale;
        folder = Files.createTempDirectory("agora-mail-");
        Tool.run("chmod", "711", folder.toString());
    }

    Scale scale() {
        return scale;
    }

    /** A folder of its own, removed with the others. */
    Path folder(String name) {
        return folder.resolve(name);
    }

    Letters letters() {
        return letters;
    }

    /** Accounts that each server knows. */
    static List<String> accounts() {
        List<String> accounts = new ArrayList<>();
        for (int number = 0; number < ACCOUNTS; number++) {
            accounts.add("reader" + number + "@agora.example");
        }
        return accounts;
    }

    /** Starts Dovecot. */
    Door dovecot() throws IOException {
        Dovecot dovecot = Dovecot.start(Files.createDirectory(folder.resolve("dovecot")));
        keep(dovecot);
        return dovecot.door();
    }

    /** Starts Cyrus, with one account. */
    Cyrus cyrus(String account) throws IOException {
        Cyrus cyrus = Cyrus.start(Files.createDirectory(folder.resolve("cyrus")), account);
        keep(cyrus);
        return cyrus;
    }

    /** Starts an ACME server that takes proofs by DNS. */
    Pebble pebble() throws IOException {
        Pebble pebble = Pebble.start(folder.resolve("pebble"), 0, 0);
        keep(pebble);
        return pebble;
    }

    /** Starts a cluster of etcd. */
    Etcd etcd(int members) throws IOException {
        Etcd etcd = new Etcd(Files.createDirectory(folder.resolve("etcd")), members);
        keep(etcd);
        return etcd;
    }

    /** Starts a group of Ratis that applies nothing. */
    RawRatis ratis(int members) throws IOException {
        RawRatis ratis = new RawRatis(Files.createDirectory(folder.resolve("ratis")), members);
        keep(ratis);
        return ratis;
    }

    /** Starts nodes of Agora as their documentation says, which are one cluster when this returns; the leader comes first. */
    List<NodeProcess> agora(int count) throws Exception {
        return agora(count, "");
    }

    /** The same with options for the JVMs, and further settings. */
    List<NodeProcess> agora(int count, String javaOptions, String... further) throws Exception {
        List<Site> sites = Site.loopback(count);
        List<NodeProcess> nodes = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            List<String> settings = new ArrayList<>(List.of(further));
            if (count > 1) {
                settings.add("--seed-nodes=" + sites.get((index + 1) % count).seed());
            }
            NodeProcess node = new NodeProcess(index + 1, sites.get(index), folder, "", settings);
            node.environment("AGORA_JAVA_OPTIONS", javaOptions); // without those of tests, which live for a minute only
            nodes.add(node);
        }
        ProcessCluster cluster = new ProcessCluster(nodes);
        keep(cluster);
        cluster.start();
        cluster.awaitFormed();
        for (String account : accounts()) {
            cluster.addAccount(account);
        }
        return nodes.stream()
                .sorted(Comparator.comparing(node -> !node.leads()))
                .toList();
    }

    /** Starts nodes without data that join a cluster, and waits until clients may come. */
    List<NodeProcess> frontEnds(NodeProcess member, int count, String javaOptions) throws IOException {
        List<NodeProcess> nodes = new ArrayList<>();
        for (Site site : Site.loopback(count)) {
            NodeProcess node = new NodeProcess(
                    FIRST_FRONT_END + nodes.size(),
                    site,
                    folder,
                    "",
                    List.of(
                            "--cluster.replica=none",
                            "--seed-nodes=" + member.site().seed()));
            node.environment("AGORA_JAVA_OPTIONS", javaOptions);
            nodes.add(node);
            keep(node::kill);
            node.start();
            ProcessCluster.awaitOpen(node);
        }
        return nodes;
    }

    /** Where clients reach a node that runs. */
    static Door door(NodeProcess node) {
        JsonNode ports = node.status().orElseThrow().path("ports");
        return new Door(
                ports.path("lmtp").asInt(),
                ports.path("imap").asInt(),
                ports.path("imaps").asInt(),
                node.pid());
    }

    private synchronized void keep(AutoCloseable server) throws IOException {
        servers.add(server);
        if (ended.getCount() == 0) {
            close();
            throw new IOException("the benchmark is over");
        }
    }

    /** Lets that time pass. */
    void pass(Duration time) throws InterruptedException {
        if (ended.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new InterruptedException("the benchmark is over");
        }
    }

    /** Has the close leave the logs of the nodes. Returns their folder. */
    synchronized Path keepLogs() {
        keepsLogs = true;
        return folder;
    }

    @Override
    public synchronized void close() throws IOException {
        ended.countDown();
        for (AutoCloseable server : servers) {
            try {
                server.close();
            } catch (Exception failed) {
                System.err.println("mail: a server did not end: " + failed);
            }
        }
        servers.clear();
        if (keepsLogs) {
            Tool.run("find", folder.toString(), "-mindepth", "1", "!", "-name", "node-*.log", "-delete");
        } else {
            Tool.run("rm", "-rf", folder.toString());
        }
    }
}
