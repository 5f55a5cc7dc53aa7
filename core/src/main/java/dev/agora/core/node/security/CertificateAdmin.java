package dev.agora.core.node.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.certificate.CertificatesChangedException;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.certificate.acme.AcmeMemory.Outlook;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.security.ClientCertificates.Shown;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * {@code agora certificate}: stores certificates for all nodes, has one ordered, and lists what there is.
 *
 * @param jmap the certificates of JMAP; the same as {@code certificates} unless JMAP has files of its own
 * @param nodes what each node shows, as {@link #shownBy} says it
 * @param hasClusterKey whether the nodes share a key, with which private keys are sealed
 */
record CertificateAdmin(
        ClientCertificates certificates,
        ClientCertificates jmap,
        StoredCertificates stored,
        CertificateRenewal renewal,
        LastAnswers nodes,
        WallClock clock,
        boolean hasClusterKey) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String SHOWN = "shown";

    /** Letters of a fingerprint that name a certificate well enough. */
    private static final int LEAST_LETTERS = 8;

    Map<String, AdminHandler> handlers() {
        return Map.of(
                "x:Certificate/add",
                this::add,
                "x:Certificate/get",
                this::list,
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
        Optional<String> expected = catchUp(arguments);
        try {
            KeyedChain chain =
                    KeyedChain.of(AdminHandler.required(arguments, "chain"), AdminHandler.required(arguments, "key"));
            Optional<String> flaw = chain.flaw(clock.instant());
            if (flaw.isPresent()) {
                throw new AdminException(flaw.get());
            }
            if (expected.isPresent()) {
                certificates.add(chain, expected.get());
            } else {
                certificates.add(chain);
            }
            ObjectNode added = row(chain, "stored").put("shownHere", certificates.wouldShow(chain));
            chain.warning().ifPresent(added.putArray("warnings")::add);
            return added;
        } catch (IllegalArgumentException | IOException refused) {
            throw error(refused);
        }
    }

    private JsonNode remove(JsonNode arguments) throws AdminException {
        String named = AdminHandler.required(arguments, "certificate").toLowerCase(Locale.ROOT);
        Optional<String> expected = catchUp(arguments);
        List<StoredCertificate> found =
                stored.all().stream().filter(row -> isNamed(row, named)).toList();
        if (found.size() != 1) {
            throw new AdminException(
                    (found.isEmpty() ? "no stored certificate is called '" : "several stored certificates are called '")
                            + named + "': give the fingerprint that 'agora certificate list' shows");
        }
        try {
            if (expected.isPresent()) {
                certificates.remove(found.getFirst(), expected.get());
            } else {
                certificates.remove(found.getFirst());
            }
        } catch (IOException refused) {
            throw error(refused);
        }
        return found.getFirst()
                .chain()
                .map(chain -> row(chain, "stored"))
                .orElseGet(() -> JSON.objectNode().put("source", "stored"));
    }

    /**
     * Catches up, and returns the state that the call expects, which must be the present one. Certificates of the same names share a row, so a replica that is behind
     * would remove a successor.
     */
    private Optional<String> catchUp(JsonNode arguments) throws AdminException {
        if (!stored.catchUp()) {
            throw new AdminException(
                    "this node cannot confirm which certificates the cluster has; 'agora cluster status' says why");
        }
        Optional<String> expected = StateCheck.expected(arguments);
        if (expected.isPresent() && !expected.get().equals(stored.state())) {
            throw StateCheck.mismatch(CertificatesChangedException.CAUSE);
        }
        return expected;
    }

    private static AdminException error(Exception refused) {
        return refused instanceof CertificatesChangedException
                ? StateCheck.mismatch(CertificatesChangedException.CAUSE)
                : AdminException.of(refused);
    }

    private static boolean isNamed(StoredCertificate row, String named) {
        return row.key().toLowerCase(Locale.ROOT).equals(named)
                || row.chain()
                        .filter(chain -> chain.names().contains(named)
                                || (named.length() >= LEAST_LETTERS
                                        && chain.fingerprint().startsWith(named)))
                        .isPresent();
    }

    /** What a node tells the others of the certificates that it shows. */
    static ObjectNode shownBy(ClientCertificates certificates, ClientCertificates jmap) {
        ObjectNode answer = JSON.objectNode();
        ArrayNode list = answer.putArray(SHOWN);
        shown(certificates, jmap)
                .forEach(one -> list.add(row(one.chain(), one.source().word())));
        return answer;
    }

    /** Each certificate that a listener shows, once; the default comes first. */
    private static List<Shown> shown(ClientCertificates certificates, ClientCertificates jmap) {
        List<Shown> common = certificates.shown();
        List<String> known =
                common.stream().map(one -> one.chain().fingerprint()).toList();
        Stream<Shown> own =
                jmap.shown().stream().filter(one -> !known.contains(one.chain().fingerprint()));
        return Stream.concat(common.stream(), own).toList();
    }

    /** Names in each row the nodes that show its certificate, and adds rows for those that only other nodes have. */
    static void addNodes(ArrayNode list, SortedMap<NodeId, JsonNode> answers) {
        Map<String, ArrayNode> showing = new HashMap<>();
        list.forEach(row -> showing.put(row.path("fingerprint").asText(), row.withArrayProperty("nodes")));
        answers.forEach((node, answer) -> answer.path(SHOWN)
                .forEach(told -> showing.computeIfAbsent(
                                told.path("fingerprint").asText(),
                                _ -> list.addObject()
                                        .<ObjectNode>setAll((ObjectNode) told)
                                        .put("shownHere", false)
                                        .putArray("nodes"))
                        .add(node.value())));
    }

    private JsonNode list(JsonNode arguments) {
        if (arguments.path("fresh").asBoolean()) {
            nodes.refresh();
        }
        // The state is read first, so that it is never newer than the rows.
        ObjectNode answer = JSON.objectNode().put("state", stored.state());
        ArrayNode list = answer.putArray("list");
        Outlook outlook = renewal.outlook();
        List<Shown> shown = shown(certificates, jmap);
        for (Shown one : shown) {
            list.add(row(one.chain(), one.source().word(), outlook)
                    .put("shownHere", true)
                    .put("isDefault", one.equals(shown.getFirst())));
        }
        for (StoredCertificate row : stored.all()) {
            if (row.chain().isEmpty()) {
                list.add(problem("stored", row.problem()));
            } else if (shown.stream()
                    .noneMatch(one ->
                            one.chain().fingerprint().equals(row.chain().get().fingerprint()))) {
                list.add(row(row.chain().get(), "stored", outlook).put("shownHere", false));
            }
        }
        addNodes(list, nodes.ofLive());
        Stream.concat(certificates.fileProblem().stream(), jmap.fileProblem().stream())
                .distinct()
                .forEach(words -> list.add(problem("files", words)));
        outlook.problem().ifPresent(words -> list.add(problem("acme", words)));
        return answer;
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
