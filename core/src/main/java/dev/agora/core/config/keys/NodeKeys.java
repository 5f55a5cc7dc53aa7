package dev.agora.core.config.keys;

import static dev.agora.core.config.keys.ConfigKey.row;

import java.util.List;
import java.util.stream.Stream;

/** Rows of the node itself: data, administration, security, log, coordinator. */
final class NodeKeys {

    private NodeKeys() {}

    static List<ConfigKey.Row> rows() {
        return Stream.of(node(), limits(), coordinator()).flatMap(List::stream).toList();
    }

    private static List<ConfigKey.Row> node() {
        return List.of(
                row(
                                "data.path",
                                KeyType.PATH,
                                "",
                                "Directory of all data of this node; ./data/ADVERTISE-ADDR_RPC-PORT when absent.")
                        .older("db-path"),
                row(
                                "data.min-free",
                                KeyType.SIZE,
                                "",
                                "Free space on the disk of data.path below which no new mail is taken; 512MiB or 3 % of the disk, whichever is less, when absent; never below 16MiB.")
                        .effects(
                                "the disk runs full before mail is refused, and the node waits for space",
                                "mail is refused while there is room"),
                row(
                                "data.erase-interval",
                                KeyType.DURATION,
                                "30d",
                                "How often a replica writes its store and search index anew, so that deleted mail leaves the disk; counted in whole days. With 0 it only frees the space of much deleted mail.")
                        .between(0, 31_536_000_000L)
                        .effects("the disk is busy with rewriting", "deleted mail stays on the disk for long"),
                row(
                        "admin.port",
                        KeyType.PORT,
                        "8090",
                        "HTTP port of administration: the web interface, its API, the node's health and metrics."),
                row(
                        "admin.bind-addr",
                        KeyType.ADDRESS,
                        "127.0.0.1",
                        "Address on which administration listens; over TLS when it is not the loopback address."),
                row(
                                "metrics.enabled",
                                KeyType.CHOICE,
                                "true",
                                "With false, nobody may read /metrics, whatever metrics.readers says.")
                        .choices("true", "false"),
                row(
                                "metrics.readers",
                                KeyType.CHOICE,
                                "loopback",
                                "Who may read /metrics on admin.port without a login: loopback clients, a proxy on this host included; everyone who reaches the port; nobody.")
                        .choices("loopback", "everyone", "nobody"),
                row(
                        "metrics.otlp-url",
                        KeyType.URL,
                        "",
                        "OpenTelemetry collector to which metrics are posted each minute, such as http://localhost:4318/v1/metrics; none when absent."),
                row("log.level", KeyType.CHOICE, "info", "Least level that is logged.")
                        .older("log-level")
                        .choices("error", "warn", "info", "debug", "trace"),
                row("log.format", KeyType.CHOICE, "text", "Form of the log lines.")
                        .older("log-format")
                        .choices("text", "json"));
    }

    private static List<ConfigKey.Row> limits() {
        return List.of(
                limit(
                        "security.failed-logins",
                        "10",
                        "Failed logins of one address in the window before it is blocked",
                        "a mistyped password locks people out"),
                limit(
                        "security.protocol-abuse",
                        "35",
                        "Protocol errors of one address in the window before it is blocked: lines before login that are no IMAP command, and connections cut for too many bad commands; LMTP never counts",
                        "a client with wrong port or encryption settings is locked out"),
                row(
                                "security.window",
                                KeyType.DURATION,
                                "1d",
                                "Window in which failures are counted over the whole cluster.")
                        .between(1_000, 2_592_000_000L)
                        .effects("a slow attacker is never blocked", "old mistakes are held against people"),
                row(
                                "security.block-for",
                                KeyType.DURATION,
                                "1h",
                                "How long an automatic block holds; 0 = until an administrator lifts it.")
                        .between(0, 31_536_000_000L)
                        .effects("an attacker is back soon", "an address that changed hands stays out"),
                row(
                        "security.allowed-ips",
                        KeyType.ADDRESS_RANGES,
                        "",
                        "Addresses that are never blocked, whatever else is set."),
                row(
                        "security.trusted-ips",
                        KeyType.ADDRESS_RANGES,
                        "",
                        "Addresses that are never blocked automatically."),
                row(
                                "security.scram",
                                KeyType.CHOICE,
                                "off",
                                "Whether IMAP and the MTA offer SCRAM-SHA-256. It works for passwords that are set while this is on; give all nodes the same value.")
                        .choices("off", "on"));
    }

    private static ConfigKey.Row limit(String name, String defaultValue, String doc, String tooLow) {
        return row(name, KeyType.NUMBER, defaultValue, doc + "; 0 = never.")
                .between(0, 1_000_000)
                .effects(tooLow, "guessing goes on for long");
    }

    private static List<ConfigKey.Row> coordinator() {
        return List.of(row(
                        "coordinator.override",
                        KeyType.TEXT,
                        "",
                        "Starts this node with another coordinator than the cluster has chosen.")
                .between(1, 64));
    }
}
