package dev.agora.core.config.load;

import dev.agora.core.config.PortSetting;
import dev.agora.core.config.Secrets;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.model.HostPort;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives settings from other settings, and checks the constraints between them. Confined to one load. */
final class Relations {
    private static final int BUS_PORT_DISTANCE = 1000;
    private static final int SMTP_PORT = 25;
    /** Each listens at the {@code bind-addr} of its table. Those before JMAP's are bound first. */
    private static final List<String> TCP_PORTS = List.of(
            "cluster.rpc-port",
            "cluster.bus-port",
            "admin.port",
            "jmap.port",
            "lmtp.port",
            "imap.port",
            "imap.tls-port");

    private final Values values;
    private final List<ConfigProblem> warnings = new ArrayList<>();

    Relations(Values values) {
        this.values = values;
    }

    List<ConfigProblem> warnings() {
        return warnings;
    }

    /** Checks all that no derived value reports by itself. */
    void check() {
        Duration heartbeat = values.duration("cluster.heartbeat");
        atMost(
                "cluster.phi-suspect",
                values.get("cluster.phi-suspect", Double.class),
                "cluster.phi-convict",
                values.get("cluster.phi-convict", Double.class));
        if (values.duration("raft.dead-voter-timeout").isPositive()
                && values.duration("raft.dead-voter-timeout").compareTo(heartbeat.multipliedBy(10)) < 0) {
            values.refuse(
                    "raft.dead-voter-timeout",
                    "must be 0 or at least ten times cluster.heartbeat (" + heartbeat.toMillis() + "ms)");
        }
        if (values.duration("raft.dead-voter-timeout").isPositive()
                && values.duration("raft.dead-voter-timeout").compareTo(values.duration("raft.election-timeout")) < 0) {
            values.refuse("raft.dead-voter-timeout", "must be 0 or longer than raft.election-timeout");
        }
        if (values.duration("rpc.timeout").compareTo(values.duration("rpc.inactivity-timeout")) >= 0) {
            values.refuse(
                    "rpc.timeout",
                    "must be shorter than rpc.inactivity-timeout (" + values.text("rpc.inactivity-timeout") + ")");
        }
        portsDiffer();
        if (values.path("push.trust").filter(file -> !Files.isReadable(file)).isPresent()) {
            values.refuse("push.trust", "cannot be read; create the file, correct the path, or leave it out");
        }
        mailNeedsTrust();
        proxiesAreNamed();
        clusterNeedsKey();
        urlHasNoLogin("metrics.otlp-url", "; give a login by the variable OTEL_EXPORTER_OTLP_HEADERS");
        urlHasNoLogin("jmap.url", "");
        urlHasNoLogin("acme.directory", "");
    }

    private void urlHasNoLogin(String name, String remedy) {
        values.raw(name)
                .filter(raw -> values.find(name, URI.class).isPresent()
                        && ValueParser.LOGIN.matcher(raw.value()).find())
                .ifPresent(raw -> warnings.add(
                        ConfigProblem.of(raw, "its user and password are not used; leave them out" + remedy)));
    }

    /** Whoever may speak LMTP puts mail into mailboxes in any name. */
    private void mailNeedsTrust() {
        boolean isOpen = !isLoopbackHost(values.string("lmtp.bind-addr"));
        if (isOpen && values.list("lmtp.trusted-ips", String.class).isEmpty()) {
            values.refuse(
                    "lmtp.bind-addr",
                    "lets others deliver mail: name your MTA in lmtp.trusted-ips, or 0.0.0.0/0 for everybody who reaches that port");
        }
    }

    /** A proxy may claim any address, that of a trusted MTA too. */
    private void proxiesAreNamed() {
        for (String key : List.of("proxy.imap-ips", "proxy.lmtp-ips", "proxy.jmap-ips", "proxy.http-ips")) {
            if (values.list(key, String.class).stream().anyMatch(range -> range.endsWith("/0"))) {
                values.refuse(key, "lets everybody claim any address: name your proxies");
            }
        }
    }

    private void atMost(String low, double lowValue, String high, double highValue) {
        if (lowValue >= highValue) {
            values.refuse(low, "must be less than " + high + " (" + highValue + ")");
        }
    }

    /** Else the start would blame another program, after the node has joined. */
    private void portsDiffer() {
        for (int index = 0; index < TCP_PORTS.size(); index++) {
            String one = TCP_PORTS.get(index);
            for (String other : TCP_PORTS.subList(index + 1, TCP_PORTS.size())) {
                // A default port that is taken only brings a warning.
                boolean yields = index < TCP_PORTS.indexOf("jmap.port") && !values.wasSet(other);
                if (collide(one, other) && !yields) {
                    boolean isSet = values.wasSet(one);
                    values.refuse(
                            isSet ? one : other, "is the same port as " + (isSet ? other : one) + "; give them two");
                }
            }
        }
    }

    private boolean collide(String one, String other) {
        Optional<Long> port = values.find(one, Long.class).filter(number -> number != 0);
        String here = addressOf(one);
        String there = addressOf(other);
        return port.isPresent()
                && port.equals(values.find(other, Long.class))
                && (here.equals(there) || !specific(here) || !specific(there));
    }

    private String addressOf(String port) {
        return values.string(port.substring(0, port.indexOf('.')) + ".bind-addr");
    }

    private void clusterNeedsKey() {
        Optional<String> key = values.find("cluster.key", String.class);
        key.flatMap(KeyStrength::weakness)
                .ifPresent(
                        weakness -> warnings.add(
                                new ConfigProblem(
                                        values.raw("cluster.key")
                                                .map(raw -> raw.origin().toString())
                                                .orElse(""),
                                        "cluster.key",
                                        Secrets.HIDDEN,
                                        weakness
                                                + "; whoever guesses it owns the cluster; 'agora cluster key generate' makes a good one")));
        boolean hasSeeds = values.find("cluster.seed-nodes", List.class).isPresent();
        if (hasSeeds && !values.wasSet("cluster.key")) {
            values.refuse("cluster.seed-nodes", "needs cluster.key (encryption-key) too, the same on all nodes");
        }
        if (!specific(advertiseAddr())) {
            values.refuse(
                    "cluster.advertise-addr",
                    "is no address at which others can reach this node; give one of this machine's");
        }
        if (values.find("cluster.advertise-addr", String.class).isEmpty() && !specific(bindAddr())) {
            if (hasSeeds) {
                values.refuse(
                        "cluster.seed-nodes",
                        "needs cluster.advertise-addr (rpc-advertise-addr) too: the address under which the others reach this node");
            } else if (key.isPresent()) {
                warnings.add(ConfigProblem.general(
                        "cluster.advertise-addr (rpc-advertise-addr) is not set: only nodes on this host can join"));
            }
        }
    }

    private String bindAddr() {
        return values.string("cluster.bind-addr");
    }

    private static boolean specific(String address) {
        return !address.equals("0.0.0.0")
                && !(address.indexOf(':') >= 0 && InetAddress.ofLiteral(address).isAnyLocalAddress());
    }

    /** The address for the others. */
    String advertiseAddr() {
        return values.find("cluster.advertise-addr", String.class)
                .orElseGet(() -> specific(bindAddr()) ? bindAddr() : "127.0.0.1");
    }

    /** Gossip's port: its own, else that of RPC when somebody set it, else the default. */
    PortSetting bindPort() {
        boolean fromRpc = !values.wasSet("cluster.bind-port") && values.wasSet("cluster.rpc-port");
        return fromRpc ? values.port("cluster.rpc-port") : values.port("cluster.bind-port");
    }

    /** The bus's port: its own, else a thousand above RPC. */
    PortSetting busPort() {
        if (values.find("cluster.bus-port", Long.class).isPresent()) {
            return values.port("cluster.bus-port");
        }
        int rpc = values.number("cluster.rpc-port");
        if (rpc + BUS_PORT_DISTANCE > 65_535) {
            values.refuse(
                    "cluster.rpc-port", "leaves no room for the bus at cluster.rpc-port + 1000; set cluster.bus-port");
            return new PortSetting(0, false);
        }
        return new PortSetting(rpc == 0 ? 0 : rpc + BUS_PORT_DISTANCE, false);
    }

    /** The seeds; port 0 = not given, then the usual ports are tried. */
    List<HostPort> seeds() {
        return values.list("cluster.seed-nodes", HostPort.class).stream()
                .distinct()
                .toList();
    }

    /** The host that takes outgoing mail, with its port. */
    Optional<HostPort> smarthost() {
        List<HostPort> hosts = values.list("smtp.smarthost", HostPort.class);
        if (hosts.size() > 1) {
            warnings.add(ConfigProblem.of(
                    values.raw("smtp.smarthost").orElseThrow(), "only the first host is used; leave the others out"));
        }
        return hosts.stream()
                .findFirst()
                .map(first -> first.port() == ValueParser.NO_PORT ? new HostPort(first.host(), SMTP_PORT) : first);
    }

    /** The data's directory, also when nobody set it. */
    Path dataPath(Path workingDirectory) {
        String name = advertiseAddr().replace(':', '-') + "_" + values.number("cluster.rpc-port");
        return values.path("data.path")
                .orElseGet(() -> workingDirectory
                        .resolve("data")
                        .resolve(name)
                        .toAbsolutePath()
                        .normalize());
    }

    /** JMAP's certificate; empty = self-signed. */
    Optional<TlsFiles> jmapTls() {
        boolean lenient =
                values.find("jmap.url", URI.class).map(Relations::isLoopback).orElse(false);
        return certificate("jmap", lenient);
    }

    /** The certificate of the other client listeners; empty = self-signed. */
    Optional<TlsFiles> clientTls(Optional<TlsFiles> jmap) {
        boolean own = values.wasSet("tls.cert-path") || values.wasSet("tls.key-path");
        return own ? certificate("tls", false) : jmap;
    }

    private Optional<TlsFiles> certificate(String table, boolean lenient) {
        String certName = table + ".cert-path";
        String keyName = table + ".key-path";
        Optional<Path> certificate = values.path(certName);
        Optional<Path> key = values.path(keyName);
        if (certificate.isPresent() != key.isPresent()) {
            String present = certificate.isPresent() ? certName : keyName;
            values.refuse(present, "needs " + (certificate.isPresent() ? keyName : certName) + " too");
            return Optional.empty();
        }
        boolean certificateThere = present(certName, certificate, lenient);
        boolean keyThere = present(keyName, key, lenient);
        return certificateThere && keyThere && certificate.isPresent() && key.isPresent()
                ? Optional.of(new TlsFiles(certificate.get(), key.get()))
                : Optional.empty();
    }

    private boolean present(String name, Optional<Path> file, boolean lenient) {
        if (file.isEmpty() || Files.isReadable(file.get())) {
            return true;
        }
        if (lenient) {
            warnings.add(values.raw(name)
                    .map(raw -> ConfigProblem.of(
                            raw, "is absent; as jmap.url is on this host, a self-signed certificate is used"))
                    .orElseThrow());
        } else {
            values.refuse(
                    name,
                    "cannot be read; create the file, correct the path, or leave it out for a self-signed certificate");
        }
        return false;
    }

    private static boolean isLoopback(URI url) {
        return isLoopbackHost(url.getHost().replaceAll("[\\[\\]]", ""));
    }

    private static boolean isLoopbackHost(String host) {
        boolean literal = host.indexOf(':') >= 0 || host.matches("[0-9.]+");
        return host.equals("localhost") || (literal && loopbackLiteral(host));
    }

    private static boolean loopbackLiteral(String host) {
        try {
            return InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }
}
