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

    Relations(Values values) {
        this.values = values;
    }

    /** Checks all that no derived value reports by itself. */
    void check() {
        timesFit();
        portsDiffer();
        values.requireReadable("push.trust");
        mailNeedsTrust();
        proxiesAreNamed();
        clusterNeedsKey();
        urlHasNoLogin("metrics.otlp-url", "; give a login by the variable OTEL_EXPORTER_OTLP_HEADERS");
        urlHasNoLogin("jmap.url", "");
        urlHasNoLogin("acme.directory", "");
    }

    private void timesFit() {
        double convict = values.get("cluster.phi-convict", Double.class);
        if (values.get("cluster.phi-suspect", Double.class) >= convict) {
            values.refuse("cluster.phi-suspect", "must be less than cluster.phi-convict (" + convict + ")");
        }
        Duration heartbeat = values.duration("cluster.heartbeat");
        Duration deadVoter = values.duration("raft.dead-voter-timeout");
        if (deadVoter.isPositive() && deadVoter.compareTo(heartbeat.multipliedBy(10)) < 0) {
            values.refuse(
                    "raft.dead-voter-timeout",
                    "must be 0 or at least ten times cluster.heartbeat (" + heartbeat.toMillis() + "ms)");
        }
        if (deadVoter.isPositive() && deadVoter.compareTo(values.duration("raft.election-timeout")) < 0) {
            values.refuse("raft.dead-voter-timeout", "must be 0 or longer than raft.election-timeout");
        }
        if (values.duration("rpc.timeout").compareTo(values.duration("rpc.inactivity-timeout")) >= 0) {
            values.refuse(
                    "rpc.timeout",
                    "must be shorter than rpc.inactivity-timeout (" + values.text("rpc.inactivity-timeout") + ")");
        }
    }

    private void urlHasNoLogin(String name, String remedy) {
        if (values.find(name, URI.class).isPresent()
                && ValueParser.LOGIN.matcher(values.text(name)).find()) {
            values.warn(name, "its user and password are not used; leave them out" + remedy);
        }
    }

    /** Whoever may speak LMTP puts mail into mailboxes in any name. */
    private void mailNeedsTrust() {
        boolean isOpen = !isLoopback(values.string("lmtp.bind-addr"));
        if (isOpen && values.list("lmtp.trusted-ips", String.class).isEmpty()) {
            values.refuse(
                    "lmtp.bind-addr",
                    "lets others deliver mail: name your MTA in lmtp.trusted-ips, or 0.0.0.0/0 and ::/0 for everybody who reaches that port");
        }
    }

    /** A proxy may claim any address, that of a trusted MTA too. */
    private void proxiesAreNamed() {
        for (String key : List.of("proxy.imap-ips", "proxy.lmtp-ips", "proxy.jmap-ips", "proxy.http-ips")) {
            if (values.list(key, String.class).stream().anyMatch(range -> range.matches(".*/0+"))) {
                values.refuse(key, "lets everybody claim any address: name your proxies");
            }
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
        Optional<String> weakness = key.flatMap(KeyStrength::weakness);
        if (weakness.isPresent()) {
            String where = values.raw("cluster.key").orElseThrow().origin().toString();
            String risk = "; whoever guesses it owns the cluster; 'agora cluster key generate' makes a good one";
            values.warnings().add(new ConfigProblem(where, "cluster.key", Secrets.HIDDEN, weakness.get() + risk));
        }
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
                values.warnings()
                        .add(
                                ConfigProblem.general(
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
            values.warn("smtp.smarthost", "only the first host is used; leave the others out");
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
        boolean lenient = values.find("jmap.url", URI.class)
                .filter(url -> isLoopback(url.getHost()))
                .isPresent();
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
        if (!values.requireBothOrNone(certName, keyName)) {
            return Optional.empty();
        }
        Optional<Path> certificate = readable(certName, lenient);
        Optional<Path> key = readable(keyName, lenient);
        return certificate.flatMap(chain -> key.map(file -> new TlsFiles(chain, file)));
    }

    private Optional<Path> readable(String name, boolean lenient) {
        Optional<Path> file = values.path(name).filter(Files::isReadable);
        if (file.isPresent()) {
            return file;
        }
        if (lenient) {
            values.warn(name, "is absent; as jmap.url is on this host, a self-signed certificate is used");
        } else {
            values.refuse(
                    name,
                    "cannot be read; create the file, let this user read it and enter its folders, correct the path, or leave it out for a self-signed certificate");
        }
        return Optional.empty();
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost")
                || ValueParser.literal(host)
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent();
    }
}
