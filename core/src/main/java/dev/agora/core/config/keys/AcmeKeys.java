package dev.agora.core.config.keys;

import static dev.agora.core.config.keys.ConfigKey.row;

import java.util.List;

/** Rows of {@code acme.*}: the certificate that the cluster orders and renews by itself. */
final class AcmeKeys {
    private AcmeKeys() {}

    static List<ConfigKey.Row> rows() {
        return List.of(
                row(
                                "acme.names",
                                KeyType.HOST_NAMES,
                                "",
                                "Host names of a certificate that the cluster orders and renews by itself (ACME), the same on all nodes; none is ordered when absent. Who sets it agrees to the terms of the authority.")
                        .older("certificate.acme.names"),
                row(
                                "acme.directory",
                                KeyType.URL,
                                "https://acme-v02.api.letsencrypt.org/directory",
                                "Directory of the authority's ACME server; the default is Let's Encrypt.")
                        .older("certificate.acme.directory"),
                row("acme.email", KeyType.TEXT, "", "Address to which the authority may write.")
                        .older("certificate.acme.email")
                        .between(3, 254),
                row(
                                "acme.challenge",
                                KeyType.CHOICE,
                                "http-01",
                                "How the authority sees that the names are yours: it asks port 80 of each name (http-01), port 443 (tls-alpn-01), or the DNS (dns-01, for wildcards too).")
                        .choices("http-01", "tls-alpn-01", "dns-01"),
                row(
                        "acme.http-port",
                        KeyType.PORT,
                        "80",
                        "Port on which each node answers http-01, at the address of jmap.bind-addr. Open with acme.names and http-01, or when it is set."),
                row(
                                "acme.dns-hook",
                                KeyType.PATH,
                                "",
                                "Program that changes the DNS for dns-01. It is given the word present or cleanup, the name of a TXT record, and its value.")
                        .older("certificate.acme.dns-hook"),
                row(
                                "acme.trust",
                                KeyType.PATH,
                                "",
                                "Certificates of the authorities that vouch for the ACME server itself, PEM; those of the JDK when absent.")
                        .older("certificate.acme.trust"),
                row(
                                "acme.eab-kid",
                                KeyType.TEXT,
                                "",
                                "Key identifier of your account, where the authority asks for one (external account binding).")
                        .between(1, 1024),
                row(
                                "acme.eab-hmac-key",
                                KeyType.TEXT,
                                "",
                                "Key of acme.eab-kid, in base64url as the authority gave it.")
                        .between(1, 1024)
                        .secret());
    }
}
