package dev.agora.core.config;

import java.util.List;

/**
 * Settings of {@code proxy.*}: the addresses that are believed when they name a client.
 *
 * @param imapIps begin each connection to IMAP with a header of the PROXY protocol
 * @param lmtpIps do so for LMTP
 * @param jmapIps do so for JMAP
 * @param httpIps name the client of each request to JMAP and the web interface in {@code X-Forwarded-For}
 */
public record ProxyConfig(List<String> imapIps, List<String> lmtpIps, List<String> jmapIps, List<String> httpIps) {
    /** Copies the lists. */
    public ProxyConfig {
        imapIps = List.copyOf(imapIps);
        lmtpIps = List.copyOf(lmtpIps);
        jmapIps = List.copyOf(jmapIps);
        httpIps = List.copyOf(httpIps);
    }
}
