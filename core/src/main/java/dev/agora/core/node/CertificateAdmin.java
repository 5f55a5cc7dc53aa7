package dev.agora.core.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.certificate.acme.AcmeMemory.Outlook;
import dev.agora.core.node.ClientCertificates.Shown;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * {@code agora certificate}: stores certificates for all nodes, has one ordered, and lists what there is.
 *
 * @param hasClusterKey whether the nodes share a key, with which private keys are sealed
 */
record CertificateAdmin(
        ClientCertificates certificates,
        StoredCertificates stored,
        CertificateRenewal renewal,
        WallClock clock,
        boolean hasClusterKey) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** Letters of a fingerprint that name a certificate well enough. */
    private static final int LEAST_LETTERS = 8;

    Map<String, AdminHandler> handlers() {
        return Map.of(
                "x:Certificate/add",
                this::add,
                "x:Certificate/get",
                _ -> list(),
                "x:Certificate/remove",
                this::remove,
                "x:Certificate/renew",
                _ -> renewal.wish());
    }

    private JsonNode add(JsonNode arguments) throws AdminException {
        if (!hasClusterKey) {
            throw new AdminException(
                    "a certificate's private key is stored sealed with the cluster key, and this node has none:"
                            + " set cluster.key on all nodes, or give each node files by tls.cert-path and tls.key-path");
        }
        try {
            KeyedChain chain =
                    KeyedChain.of(AdminHandler.required(arguments, "chain"), AdminHandler.required(arguments, "key"));
            if (!clock.instant().isBefore(chain.ends())) {
                throw new AdminException("the certificate expired at " + chain.ends() + ": bring one that is valid");
            }
            certificates.add(chain);
            return row(chain, "stored").put("shownHere", !certificates.showsFiles());
        } catch (IllegalArgumentException | IOException refused) {
            throw new AdminException(String.valueOf(refused.getMessage()), refused);
        }
    }

    private JsonNode remove(JsonNode arguments) throws AdminException {
        String named = AdminHandler.required(arguments, "certificate").toLowerCase(Locale.ROOT);
        List<StoredCertificate> found =
                stored.all().stream().filter(row -> isNamed(row, named)).toList();
        if (found.size() != 1) {
            throw new AdminException(
                    (found.isEmpty() ? "no stored certificate is called '" : "several stored certificates are called '")
                            + named + "': give the fingerprint that 'agora certificate list' shows");
        }
        try {
            certificates.remove(found.getFirst());
        } catch (IOException refused) {
            throw new AdminException(String.valueOf(refused.getMessage()), refused);
        }
        return found.getFirst()
                .chain()
                .map(chain -> row(chain, "stored"))
                .orElseGet(() -> JSON.objectNode().put("source", "stored"));
    }

    private static boolean isNamed(StoredCertificate row, String named) {
        return row.key().toLowerCase(Locale.ROOT).equals(named)
                || row.chain()
                        .filter(chain -> chain.names().contains(named)
                                || (named.length() >= LEAST_LETTERS
                                        && chain.fingerprint().startsWith(named)))
                        .isPresent();
    }

    private JsonNode list() {
        ArrayNode list = JSON.arrayNode();
        Outlook outlook = renewal.outlook();
        List<Shown> shown = certificates.shown();
        for (Shown one : shown) {
            String source = one.source().name().toLowerCase(Locale.ROOT).replace('_', '-');
            list.add(row(one.chain(), source, outlook)
                    .put("shownHere", true)
                    .put("isDefault", one.equals(shown.getFirst())));
        }
        for (StoredCertificate row : stored.all()) {
            if (row.chain().isEmpty()) {
                list.add(problem("stored", row.problem()));
            } else if (shown.stream()
                    .noneMatch(one -> one.chain().equals(row.chain().get()))) {
                list.add(row(row.chain().get(), "stored", outlook).put("shownHere", false));
            }
        }
        certificates.fileProblem().ifPresent(words -> list.add(problem("files", words)));
        outlook.problem().ifPresent(words -> list.add(problem("acme", words)));
        return list;
    }

    private static ObjectNode problem(String source, String words) {
        return JSON.objectNode().put("source", source).put("shownHere", false).put("problem", words);
    }

    private static ObjectNode row(KeyedChain chain, String source, Outlook outlook) {
        boolean isOrdered = chain.fingerprint().equals(outlook.fingerprint());
        ObjectNode row = row(chain, isOrdered ? "acme" : source);
        if (isOrdered) {
            outlook.renews().ifPresent(time -> row.put("renews", time.toString()));
        }
        return row;
    }

    private static ObjectNode row(KeyedChain chain, String source) {
        ObjectNode row = JSON.objectNode();
        ArrayNode names = row.putArray("names");
        chain.names().forEach(names::add);
        row.put("fingerprint", chain.fingerprint());
        row.put("begins", chain.begins().toString());
        row.put("ends", chain.ends().toString());
        row.put("source", source);
        return row;
    }
}
