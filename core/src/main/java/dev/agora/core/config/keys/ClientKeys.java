package dev.agora.core.config.keys;

import static dev.agora.core.config.keys.ConfigKey.row;

import java.util.List;
import java.util.stream.Stream;

/** Rows of the client protocols: JMAP, LMTP, IMAP, SMTP, and their certificates. */
final class ClientKeys {
    private ClientKeys() {}

    static List<ConfigKey.Row> rows() {
        return Stream.of(jmap(), throttles(), tls(), AcmeKeys.rows(), lmtp(), imap(), proxy())
                .flatMap(List::stream)
                .toList();
    }

    private static List<ConfigKey.Row> jmap() {
        return List.of(
                row(
                                "jmap.url",
                                KeyType.URL,
                                "",
                                "Address under which clients reach JMAP; when absent, the one at which each client asks.")
                        .older("jmap-url"),
                row("jmap.port", KeyType.PORT, "8080", "HTTPS port of JMAP.").older("jmap-port"),
                row("jmap.bind-addr", KeyType.ADDRESS, "[::]", "Address on which JMAP listens.")
                        .older("jmap-bind-addr"),
                row(
                                "jmap.cert-path",
                                KeyType.PATH,
                                "",
                                "Certificate chain of JMAP, PEM; that of tls.cert-path when absent.")
                        .older("jmap-cert-path"),
                row("jmap.key-path", KeyType.PATH, "", "Private key of jmap.cert-path, PEM.")
                        .older("jmap-key-path"),
                row(
                                "jmap.write-routing",
                                KeyType.CHOICE,
                                "redirect",
                                "What a follower does with a write: redirect the client to the leader, or pass it on as a front end does.")
                        .choices("redirect", "forward"),
                row(
                                "jmap.read-timeout",
                                KeyType.DURATION,
                                "1s",
                                "How long a read waits until this node has caught up with the leader.")
                        .between(0, 60_000)
                        .effects("reads are sent away under load", "clients of a lagging node wait"));
    }

    private static List<ConfigKey.Row> throttles() {
        return List.of(
                throttle("event-source"),
                throttle("ws"),
                throttle("push"),
                row(
                        "push.allow",
                        KeyType.ADDRESS_RANGES,
                        "",
                        "Private addresses to which changes may be posted all the same: users choose where to."),
                row(
                        "push.trust",
                        KeyType.PATH,
                        "",
                        "Certificates of authorities that vouch for push services beside those of the JDK, PEM."));
    }

    private static ConfigKey.Row throttle(String channel) {
        return row(
                        "jmap." + channel + "-throttle",
                        KeyType.DURATION,
                        "1000ms",
                        "Least time between two state changes sent to one " + channel + " client; 0 = none.")
                .older(channel + "-throttle")
                .between(0, 600_000)
                .effects("busy accounts send many messages", "clients hear of changes late");
    }

    private static List<ConfigKey.Row> tls() {
        return List.of(
                row(
                        "tls.cert-path",
                        KeyType.PATH,
                        "",
                        "Certificate chain of the other client listeners, PEM; that of JMAP when absent, self-signed when both are. A renewed one is stored for all nodes."),
                row("tls.key-path", KeyType.PATH, "", "Private key of tls.cert-path, PEM."));
    }

    private static List<ConfigKey.Row> lmtp() {
        return List.of(
                row("lmtp.port", KeyType.PORT, "24", "Port on which mail is delivered.")
                        .older("lmtp-port"),
                row("lmtp.bind-addr", KeyType.ADDRESS, "127.0.0.1", "Address on which LMTP listens.")
                        .older("lmtp-bind-addr"),
                row(
                                "lmtp.trusted-ips",
                                KeyType.ADDRESS_RANGES,
                                "",
                                "Addresses that may deliver; loopback always may. They are never blocked automatically, not for failed logins either.")
                        .older("lmtp-trusted-ips"),
                row("lmtp.max-size", KeyType.SIZE, "50MiB", "Largest message taken.")
                        .between(65_536, 1_073_741_824)
                        .effects("attachments are refused", "a few messages may fill the disk while they come in"),
                row(
                                "lmtp.over-quota",
                                KeyType.CHOICE,
                                "defer",
                                "What an MTA hears of a mailbox that is over its quota: try again later (452), or return the mail to its sender (552).")
                        .choices("defer", "refuse"),
                row(
                        "smtp.smarthost",
                        KeyType.HOST_PORTS,
                        "",
                        "The one host that takes outgoing mail, on port 25 unless it names another; without a host, users can write to users of this cluster only."));
    }

    private static List<ConfigKey.Row> proxy() {
        return List.of(
                balancers("imap", "both ports of IMAP"),
                balancers("lmtp", "LMTP"),
                balancers("jmap", "JMAP"),
                row(
                                "proxy.http-ips",
                                KeyType.ADDRESS_RANGES,
                                "",
                                "HTTP proxies in front of JMAP and the web interface; each must add its client to X-Forwarded-For.")
                        .older("admin.trusted-proxies"));
    }

    private static ConfigKey.Row balancers(String protocol, String ports) {
        return row(
                "proxy." + protocol + "-ips",
                KeyType.ADDRESS_RANGES,
                "",
                "TCP balancers in front of " + ports
                        + "; each must name its client by the PROXY protocol, version 1 or 2.");
    }

    private static List<ConfigKey.Row> imap() {
        return List.of(
                row("imap.port", KeyType.PORT, "143", "IMAP port, plain with STARTTLS."),
                row("imap.tls-port", KeyType.PORT, "993", "IMAP port with TLS from the first byte."),
                row("imap.bind-addr", KeyType.ADDRESS, "[::]", "Address on which IMAP listens."),
                row(
                                "imap.idle-keepalive",
                                KeyType.DURATION,
                                "2m",
                                "How often an idle session is sent a line, so that routers keep it.")
                        .between(10_000, 1_740_000)
                        .effects("needless traffic for mobile clients", "routers drop idle sessions unseen"),
                row(
                        "imap.sasl-socket",
                        KeyType.PATH,
                        "",
                        "Socket on which Postfix asks for passwords (smtpd_sasl_type = dovecot), so that users send with the same one."));
    }
}
