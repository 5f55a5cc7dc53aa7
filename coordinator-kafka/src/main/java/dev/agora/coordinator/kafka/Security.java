package dev.agora.coordinator.kafka;

import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.support.ClientTls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The security protocol and the credentials for the brokers.
 *
 * @param protocol Kafka's name of the protocol
 * @param user user name, empty without SASL
 * @param client what Kafka's clients are told; holds secrets
 */
record Security(String protocol, String user, Map<String, String> client) {
    private static final List<String> SASL_KEYS = List.of("saslMechanism", "saslUsername", "saslPassword");

    /** Our properties that hold PEM, and Kafka's names of them. */
    private static final Map<String, String> PEM_KEYS = Map.of(
            "tlsCa", "ssl.truststore.certificates",
            "tlsCertificate", "ssl.keystore.certificate.chain",
            "tlsKey", "ssl.keystore.key");

    /** What the settings say; what contradicts itself in them is added to {@code problems}. */
    static Security of(CoordinatorSettings given, List<String> problems) {
        String protocol = given.text("securityProtocol").orElseThrow();
        boolean usesTls = protocol.endsWith("SSL");
        Map<String, String> client = new HashMap<>(Map.of("security.protocol", protocol));
        problems.addAll(ClientTls.problems(given, usesTls, "set securityProtocol to SSL or SASL_SSL"));
        if (usesTls) {
            tls(given, problems, client);
        }
        if (protocol.startsWith("SASL")) {
            sasl(given, problems, client);
        } else {
            SASL_KEYS.stream()
                    .filter(key -> given.given(key).isPresent())
                    .forEach(key -> problems.add("property '" + key + "' has no effect with securityProtocol "
                            + protocol + ": set that to SASL_PLAINTEXT or SASL_SSL, or leave '" + key + "' out"));
        }
        return new Security(protocol, given.given("saslUsername").orElse(""), Map.copyOf(client));
    }

    /** Who this node is to the brokers, for a message. */
    String who() {
        return user.isEmpty() ? "this node (" + protocol + " without a user name)" : "user '" + user + "'";
    }

    boolean usesSasl() {
        return protocol.startsWith("SASL");
    }

    boolean usesTls() {
        return protocol.endsWith("SSL");
    }

    private static void tls(CoordinatorSettings given, List<String> problems, Map<String, String> client) {
        client.putAll(Map.of("ssl.truststore.type", "PEM", "ssl.keystore.type", "PEM"));
        PEM_KEYS.forEach((key, name) -> given.given(key).ifPresent(pem -> {
            String begin = "-----BEGIN " + (key.equals("tlsKey") ? "PRIVATE KEY" : "CERTIFICATE") + "-----";
            if (!pem.contains(begin)) {
                problems.add("property '" + key + "' must be PEM with " + begin);
            }
            client.put(name, pem);
        }));
    }

    private static void sasl(CoordinatorSettings given, List<String> problems, Map<String, String> client) {
        for (String key : SASL_KEYS) {
            String value = given.given(key).orElse("");
            if (value.isEmpty()) {
                problems.add("property '" + key + "' is needed with SASL");
            }
            if (value.chars().anyMatch(Character::isISOControl)) {
                problems.add("property '" + key + "' holds a line break or another control character");
            }
        }
        String mechanism = given.given("saslMechanism").orElse("");
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        client.put("sasl.mechanism", mechanism);
        client.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=" + quoted(given, "saslUsername")
                        + " password=" + quoted(given, "saslPassword") + ";");
    }

    private static String quoted(CoordinatorSettings given, String key) {
        return '"' + given.given(key).orElse("").replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Override
    public String toString() {
        return "Security[" + protocol + ", user '" + user + "', ***]";
    }
}
