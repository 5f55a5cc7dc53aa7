package dev.agora.coordinator.p2p;

import static dev.agora.spi.CoordinatorException.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.TlsMaterial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Composes a session's configuration as JSON, from the node's place in the cluster and the operator's tuning. Pure. */
final class ZenohConfig {
    /** What the operator's own configuration may set: these paths and all below them. */
    static final List<String> ALLOWED = List.of(
            "connect/endpoints",
            "connect/retry",
            "scouting/multicast",
            "scouting/gossip/enabled",
            "scouting/timeout",
            "scouting/delay",
            "transport/unicast/accept_timeout",
            "transport/unicast/accept_pending",
            "transport/unicast/open_timeout",
            "transport/unicast/compression",
            "transport/link/tx",
            "transport/link/rx");

    private static final String OF_EVERY_NODE = """
            {
                mode: 'peer',
                connect: {
                    timeout_ms: -1,
                    exit_on_failure: false,
                    retry: {period_init_ms: 200, period_max_ms: 2000, period_increase_factor: 2},
                },
                scouting: {multicast: {enabled: false}, gossip: {enabled: true, autoconnect: {peer: ['peer']}}},
                transport: {link: {tx: {keep_alive: 3}}},
            }""";

    private static final JsonMapper JSON5 = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS)
            .enable(JsonReadFeature.ALLOW_LEADING_DECIMAL_POINT_FOR_NUMBERS)
            .enable(JsonReadFeature.ALLOW_TRAILING_DECIMAL_POINT_FOR_NUMBERS)
            .build();

    private ZenohConfig() {}

    /**
     * The whole configuration.
     *
     * @param zid this session's id
     * @param local where to listen
     * @param peers whom to connect to
     * @param tls mutual TLS, empty for plain TCP
     */
    static String compose(
            ZenohId zid,
            PeerAddress local,
            Collection<PeerAddress> peers,
            Optional<TlsMaterial> tls,
            ZenohSettings settings) {
        String protocol = tls.isPresent() ? "tls" : "tcp";
        ObjectNode root = merged(JSON5.createObjectNode(), OF_EVERY_NODE);
        root.put("id", zid.text());
        root.withArray("/listen/endpoints").add(endpoint(protocol, local));
        ArrayNode endpoints = root.withArray("/connect/endpoints");
        peers.forEach(peer -> endpoints.add(endpoint(protocol, peer)));
        ObjectNode link = root.withObject("/transport/link");
        link.putArray("protocols").add(protocol);
        tls.ifPresent(material -> putTls(link.putObject("tls"), material));
        link.withObject("/tx").put("lease", settings.lease().toMillis());
        link.withObject("/tx/queue/congestion_control/block")
                .put("wait_before_close", settings.blockTimeout().toNanos() / 1_000);
        return merged(root, settings.extraConfig()).toString();
    }

    /** Refuses an operator's configuration that is not JSON5 or sets what it may not. */
    static void checkExtra(String extra) {
        List<String> refused = new ArrayList<>();
        collectRefused("", merged(JSON5.createObjectNode(), extra), refused);
        if (!refused.isEmpty()) {
            throw config(
                    "CONFIG_NOT_ALLOWED",
                    "property 'config' sets " + String.join(", ", refused) + "; it may set only "
                            + String.join(", ", ALLOWED));
        }
    }

    /** {@code tcp/127.0.0.1:7447}. An IPv6 address has no brackets: Zenoh 1.10 would take them for a part of the name that the peer's certificate must have. */
    private static String endpoint(String protocol, PeerAddress address) {
        return protocol + "/" + address.host() + ":" + address.port();
    }

    private static void putTls(ObjectNode tls, TlsMaterial material) {
        String key = base64(material.privateKeyPem());
        tls.put("enable_mtls", true)
                .put("verify_name_on_connect", true)
                .put("root_ca_certificate_base64", base64(material.trustedPem()))
                .put("listen_private_key_base64", key)
                .put("listen_certificate_base64", base64(material.chainPem()))
                .put("connect_private_key_base64", key)
                .put("connect_certificate_base64", base64(material.chainPem()));
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }

    /** Puts an object written as JSON5 over {@code into}: objects are merged, lists appended, other values replaced. */
    private static ObjectNode merged(ObjectNode into, String json5) {
        try {
            return json5.isBlank() ? into : JSON5.readerForUpdating(into).readValue(json5);
        } catch (MismatchedInputException e) {
            throw config("CONFIG_NOT_JSON5", "property 'config' must be an object: { … }");
        } catch (StreamConstraintsException e) {
            throw config(
                    "CONFIG_NOT_JSON5", "property 'config' is nested too deeply, or has too long a name or number");
        } catch (JsonProcessingException e) {
            throw config(
                    "CONFIG_NOT_JSON5",
                    "property 'config' is not JSON5 at line " + e.getLocation().getLineNr() + ", column "
                            + e.getLocation().getColumnNr());
        }
    }

    private static void collectRefused(String path, ObjectNode node, List<String> refused) {
        node.properties().forEach(field -> {
            String here = path.isEmpty() ? field.getKey() : path + "/" + field.getKey();
            if (ALLOWED.contains(here)) {
                if (field.getValue()
                        .toString()
                        .contains("#")) { // An endpoint's own options would override those of TLS.
                    refused.add("options behind '#' in " + here);
                }
                return;
            }
            boolean leadsOn = ALLOWED.stream().anyMatch(allowed -> allowed.startsWith(here + "/"));
            if (leadsOn && field.getValue() instanceof ObjectNode below) {
                collectRefused(here, below, refused);
            } else {
                refused.add(here);
            }
        });
    }
}
