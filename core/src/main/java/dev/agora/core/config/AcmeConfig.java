package dev.agora.core.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of {@code acme.*}.
 *
 * @param names host names of the certificate that the cluster orders, in small letters; empty = none is ordered
 * @param directory where the ACME server tells its addresses
 * @param httpPort where nodes answer {@link Challenge#HTTP_01}
 * @param dnsHook program that changes the DNS; there when the challenge needs it
 * @param trust certificates of authorities that vouch for the ACME server, PEM; empty = those of the JDK
 * @param eabKid identifier of the key that binds the account to one that the authority knows already
 * @param eabHmacKey that key, base64url; there when the identifier is
 */
public record AcmeConfig(
        List<String> names,
        URI directory,
        Optional<String> email,
        Challenge challenge,
        PortSetting httpPort,
        Optional<Path> dnsHook,
        Optional<Path> trust,
        Optional<String> eabKid,
        Optional<Secret> eabHmacKey) {
    /** Copies the list. */
    public AcmeConfig {
        names = List.copyOf(names);
    }

    /** The type of challenge that proves control of a name. */
    public enum Challenge {
        /** By a file on port 80 (RFC 8555 §8.3). */
        HTTP_01("http-01"),
        /** By a certificate on port 443 (RFC 8737). */
        TLS_ALPN_01("tls-alpn-01"),
        /** By a TXT record (RFC 8555 §8.4). */
        DNS_01("dns-01");

        private final String text;

        Challenge(String text) {
            this.text = text;
        }

        /** As settings and ACME servers write it. */
        @Override
        public String toString() {
            return text;
        }
    }

    /** Whether this node listens on {@link #httpPort}. */
    public boolean answersHttp() {
        return httpPort.wasSet() || (!names.isEmpty() && challenge == Challenge.HTTP_01);
    }
}
