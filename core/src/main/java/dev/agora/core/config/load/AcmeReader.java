package dev.agora.core.config.load;

import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.AcmeConfig.Challenge;
import dev.agora.core.config.Secret;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the settings of {@code acme.*}, and checks what must hold between them. Stateless. */
final class AcmeReader {
    private AcmeReader() {}

    /** @param hasFiles whether client listeners show the operator's files, whatever is ordered */
    static AcmeConfig read(Values values, boolean hasFiles) {
        AcmeConfig config = new AcmeConfig(
                values.list("acme.names", String.class),
                values.get("acme.directory", URI.class),
                values.find("acme.email", String.class),
                values.choice("acme.challenge", Challenge.class),
                values.port("acme.http-port"),
                values.path("acme.dns-hook"),
                values.path("acme.trust"),
                values.find("acme.eab-kid", String.class),
                values.find("acme.eab-hmac-key", String.class).map(Secret::new));
        int port = config.httpPort().number();
        if (config.answersHttp() && port != 0 && port == values.number("jmap.port")) {
            values.refuse("acme.http-port", "is the same port as jmap.port; give them two");
        }
        if (!config.names().isEmpty()) {
            check(config, values);
            if (hasFiles) {
                values.warnings()
                        .add(ConfigProblem.general(
                                "acme.names is set, and clients of this node may be shown the files of tls.cert-path or jmap.cert-path all the same;"
                                        + " leave those out for the certificate that the cluster orders"));
            }
        }
        return config;
    }

    private static void check(AcmeConfig config, Values values) {
        boolean hasWildcard = config.names().stream().anyMatch(name -> name.startsWith("*."));
        if (hasWildcard && config.challenge() != Challenge.DNS_01) {
            values.refuse("acme.names", "has a wildcard, which only acme.challenge = dns-01 can prove");
        }
        Optional<Path> hook = config.dnsHook();
        if (config.challenge() == Challenge.DNS_01 && hook.isEmpty()) {
            values.refuse("acme.challenge", "needs acme.dns-hook too: a program that changes your DNS");
        }
        if (hook.isPresent() && !Files.isExecutable(hook.get())) {
            values.refuse(
                    "acme.dns-hook", "is no program that this user may run; correct the path, or make it executable");
        }
        values.requireReadable("acme.trust");
        values.requireBothOrNone("acme.eab-kid", "acme.eab-hmac-key");
    }
}
