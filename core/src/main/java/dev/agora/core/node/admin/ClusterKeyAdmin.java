package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.config.load.KeyStrength;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyFingerprint;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.membership.KeyReport;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.keys.KeyRemoval;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code agora cluster key}: leads the cluster from one key to the next. A new key never travels between nodes, for whoever has the present one could read it; the
 * operator gives it to each node. Safe for all threads; waits some seconds for the other nodes.
 *
 * @param secret what seals secrets in {@code store}, with the keys
 * @param writer changes the store
 * @param catchUp waits until {@code store} shows what the cluster has acknowledged; false when this node cannot learn that
 * @param group names the replicas that the log counts, of which membership may not know all
 * @param removal see {@link KeyRemoval#unconfirmed}
 */
record ClusterKeyAdmin(
        StoreSecret secret,
        Store store,
        Function<Command, CommitOutcome<Applied>> writer,
        BooleanSupplier catchUp,
        Membership membership,
        Supplier<LogStatus> group,
        UnaryOperator<List<NodeId>> removal,
        Ticker ticker) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    /** Gossip tells all nodes within a few heartbeats. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration STEP = Duration.ofMillis(50);

    Map<String, AdminHandler> handlers() {
        return Map.of(
                "x:ClusterKey/get", _ -> list(),
                "x:ClusterKey/add", this::add,
                "x:ClusterKey/use", arguments -> step(arguments, KeyRing::use),
                "x:ClusterKey/remove", arguments -> step(arguments, KeyRing::remove));
    }

    private Keychain keychain() {
        return secret.cluster().keychain();
    }

    private JsonNode add(JsonNode arguments) throws AdminException {
        if (secret.cluster().configured().isEmpty()) {
            throw new AdminException(
                    "this node stands alone, without a cluster.key, so it takes no other key: set cluster.key"
                            + " and start it again");
        }
        String given = AdminHandler.required(arguments, "key").strip();
        Optional<String> weakness = KeyStrength.weakness(given);
        if (weakness.isPresent()) {
            throw new AdminException("the new key was not added, for it " + weakness.get()
                    + ": 'agora cluster key generate' makes a good one");
        }
        ClusterKey key = ClusterKey.ofSecret(given);
        if (isFormer(key)) {
            throw new AdminException(
                    "the key " + key.fingerprint()
                            + " was in use before, and a cluster never goes back: 'agora cluster key generate' makes a new one");
        }
        change(ring -> ring.add(key));
        return row(key.fingerprint());
    }

    private boolean isFormer(ClusterKey key) {
        try {
            return secret.isFormer(key, store);
        } catch (UnavailableException shutOut) {
            return false; // A front end that lacks the key in use reads nothing until it is given that key.
        }
    }

    /** Takes a step here; the other nodes follow. Refused when it would cut off a node that {@code except} does not name, unless it is forced. */
    private JsonNode step(JsonNode arguments, BiFunction<KeyRing, KeyFingerprint, KeyRing> step) throws AdminException {
        String named = AdminHandler.required(arguments, "fingerprint");
        KeyFingerprint key = checked(() -> KeyFingerprint.parse(named));
        KeyRing before = keychain().ring();
        KeyRing next = checked(() -> step.apply(before, key));
        Set<NodeId> except = new HashSet<>();
        for (JsonNode node : arguments.path("except")) {
            except.add(Departure.node(node.asText()));
        }
        KeyFingerprint inUse = next.primary().fingerprint();
        boolean isForced = arguments.path("force").asBoolean();
        // A node that is shut out must be able to give up a key that it never used, to make room for the present one.
        if (next.keys().equals(before.keys()) && !isForced) {
            refuseToCutOff(inUse, except);
        }
        Optional<String> minority = next.inUse() == before.inUse() ? Optional.empty() : minority(inUse);
        if (minority.isPresent() && !isForced) {
            throw new AdminException(
                    "nothing was changed, for " + minority.get()
                            + ". Start the others and give them the key, or first take those out that you cut off by 'agora cluster remove'");
        }
        // A removal does not depend on the log, which the owner of the old key can disturb.
        boolean isStored = catchUp.getAsBoolean() && keepFormer(next.primary());
        if (!isStored && next.inUse() != before.inUse()) {
            throw new AdminException(
                    "the keys stay as they were, for the cluster takes no changes now and must store the former"
                            + " ones first: 'agora cluster status' says why");
        }
        change(ring -> step.apply(ring, key));
        long end = ticker.nanos() + PATIENCE.toNanos();
        boolean isRemoval = next.removed().stream()
                .anyMatch(removed -> removed.fingerprint().equals(key));
        boolean isGroupUnknown = isRemoval && group.get().replicas().isEmpty();
        List<NodeId> silent = isRemoval ? confirmRemoval(except, end) : List.of();
        List<NodeId> late = awaitOthers(next, except, end);
        List<NodeId> unconfirmed = isRemoval ? silent : late;
        ObjectNode row = row(key).put("groupUnknown", isGroupUnknown);
        unconfirmed.stream().map(NodeId::value).forEach(row.putArray("unconfirmed")::add);
        minority.ifPresent(words -> row.put("warning", words));
        notCutOff(inUse, except).forEach(row.putArray("notCutOff")::add);
        return row;
    }

    /** Those that keep their access against the operator's wish. A stolen node is removed first, and then nobody has to name it. */
    private IntStream notCutOff(KeyFingerprint inUse, Set<NodeId> except) {
        return membership.view().members().stream()
                .filter(member -> except.contains(member.id()) || member.state() == MemberState.LEFT)
                .filter(member -> keys(member).accepted().contains(inUse))
                .mapToInt(member -> member.id().value());
    }

    /** Says that the cluster could elect no leader with that key; empty when it could, or when this node knows no voters. */
    private Optional<String> minority(KeyFingerprint key) {
        List<NodeId> voters = group.get().voters();
        List<NodeId> having = membership.view().live().stream()
                .filter(member -> !member.metadata().isBehind()) // Also one whose replica is closed.
                .filter(member ->
                        voters.contains(member.id()) && keys(member).accepted().contains(key))
                .map(Member::id)
                .toList();
        return voters.isEmpty() || 2 * having.size() > voters.size()
                ? Optional.empty()
                : Optional.of("only " + having + " of the voters " + voters + " keep up and run with the key " + key
                        + ", which is no majority and can take no mail");
    }

    private void refuseToCutOff(KeyFingerprint inUse, Set<NodeId> except) throws AdminException {
        Stream<String> known = others(except)
                .filter(member -> !member.metadata().keys().accepted().contains(inUse))
                .map(member -> member.id() + (member.state().isLive() ? "" : " (not running)"));
        Stream<String> unknown = unseen().filter(node -> !except.contains(node))
                .map(node -> node + " (not running, and its keys are not known)");
        String lacking = Stream.concat(known, unknown).collect(Collectors.joining(", "));
        if (!lacking.isEmpty()) {
            throw new AdminException(
                    "nothing was changed, for these nodes lack the key " + inUse + " and would be cut off: " + lacking
                            + ". Run 'agora cluster key add' on each, or name by --except whom you want to cut off");
        }
    }

    /** The other nodes that have not left the cluster, without those that the operator wants to be cut off. */
    private Stream<Member> others(Set<NodeId> except) {
        return members()
                .filter(member -> !member.id().equals(membership.view().self().id()) && !except.contains(member.id()));
    }

    private Stream<Member> members() {
        return membership.view().members().stream().filter(member -> member.state() != MemberState.LEFT);
    }

    /** Nobody knows which keys these nodes have, so they count as lacking each. */
    private Stream<NodeId> unseen() {
        return membership.view().unseen(group.get().replicas()).stream();
    }

    private static <T> T checked(Supplier<T> step) throws AdminException {
        try {
            return step.get();
        } catch (IllegalArgumentException refused) {
            throw new AdminException(String.valueOf(refused.getMessage()), refused);
        }
    }

    private void change(UnaryOperator<KeyRing> step) throws AdminException {
        try {
            keychain().change(step);
        } catch (IllegalArgumentException refused) {
            throw new AdminException(String.valueOf(refused.getMessage()), refused);
        } catch (IOException failed) {
            throw new AdminException(
                    "the keys cannot be written to the data directory, so they stay as they were: " + failed, failed);
        }
    }

    /** Returns the nodes that did not confirm. Each replica is called, whatever gossip says of it; a front end only if it has not left. */
    private List<NodeId> confirmRemoval(Set<NodeId> except, long end) {
        List<NodeId> open = Stream.concat(members().map(Member::id), group.get().replicas().stream())
                .filter(node -> !node.equals(membership.view().self().id()) && !except.contains(node))
                .distinct()
                .sorted()
                .toList();
        do {
            open = removal.apply(open);
        } while (following(except).map(Member::id).anyMatch(open::contains) && pause(end));
        return open;
    }

    /** The other nodes that are worth waiting for: they run, and have the key in use. */
    private Stream<Member> following(Set<NodeId> except) {
        KeyFingerprint inUse = keychain().ring().primary().fingerprint();
        return others(except)
                .filter(member ->
                        member.state().isLive() && keys(member).accepted().contains(inUse));
    }

    /** Waits a moment; returns whether there is time for another look. */
    private boolean pause(long end) {
        LockSupport.parkNanos(STEP.toNanos());
        return ticker.nanos() < end && !Thread.currentThread().isInterrupted();
    }

    /** Waits a while for the others to follow; returns those that have not. */
    private List<NodeId> awaitOthers(KeyRing next, Set<NodeId> except, long end) {
        KeyFingerprint inUse = next.primary().fingerprint();
        List<KeyFingerprint> removed =
                next.removed().stream().map(ClusterKey::fingerprint).toList();
        List<NodeId> late;
        do {
            late = following(except)
                    .filter(member -> !keys(member).sealsWith(inUse)
                            || !Collections.disjoint(keys(member).accepted(), removed))
                    .map(Member::id)
                    .toList();
        } while (!late.isEmpty() && pause(end));
        return late;
    }

    /** Has the store hold all earlier keys, sealed with {@code next}, for nodes that know only that one. Returns whether it is known to be done. */
    private boolean keepFormer(ClusterKey next) {
        if (keychain().ring().keys().size() == 1) {
            return true; // This node has no other key, and must not replace a list that it cannot open.
        }
        // Should next never come into use, nodes that lack it must still open the earlier keys.
        ClusterKey inUse = keychain().ring().primary();
        boolean isAtRisk = !next.equals(inUse)
                && store.read(reads -> reads.setting(StoreSecret.FORMER)).isPresent();
        return (!isAtRisk || storeFormer(StoreSecret.FORMER_BEFORE, inUse)) && storeFormer(StoreSecret.FORMER, next);
    }

    private boolean storeFormer(String setting, ClusterKey sealing) {
        Command former = new Command.PutSetting(setting, secret.sealFormer(store, sealing));
        return writer.apply(former) instanceof CommitOutcome.Committed<Applied>;
    }

    private JsonNode list() {
        Set<KeyFingerprint> keys = new LinkedHashSet<>();
        members().forEach(member -> keys.addAll(keys(member).accepted()));
        ArrayNode list = JSON.arrayNode();
        keys.forEach(key -> list.add(row(key)));
        return list;
    }

    private ObjectNode row(KeyFingerprint key) {
        ObjectNode row = JSON.objectNode()
                .put("fingerprint", key.toString())
                .put("state", state(key))
                .put(
                        "configured",
                        secret.cluster()
                                .configured()
                                .map(ClusterKey::fingerprint)
                                .equals(Optional.of(key)));
        put(row, "sealing", report -> report.sealsWith(key));
        put(row, "having", report -> report.accepted().contains(key));
        put(row, "lacking", report -> !report.accepted().contains(key));
        unseen().forEach(node -> row.withArrayProperty("lacking").add(node.value()));
        return row;
    }

    private String state(KeyFingerprint key) {
        KeyRing ring = keychain().ring();
        int place = ring.find(key).map(ring.keys()::indexOf).orElse(-1);
        if (place < 0) {
            return "not on this node";
        }
        return place == ring.inUse() ? "in use" : place < ring.inUse() ? "accepted" : "not in use yet";
    }

    private void put(ObjectNode row, String name, Predicate<KeyReport> isMeant) {
        ArrayNode nodes = row.putArray(name);
        members()
                .filter(member -> isMeant.test(keys(member)))
                .forEach(member -> nodes.add(member.id().value()));
    }

    /** Of this node itself as they are, of others as they said last. */
    private KeyReport keys(Member member) {
        return member.id().equals(membership.view().self().id())
                ? KeyReport.of(keychain().ring())
                : member.metadata().keys();
    }
}
