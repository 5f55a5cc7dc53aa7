package dev.agora.core.node.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bus.PeerHealth;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.security.LastAnswers;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the facts that only each node itself knows: its sessions, disk, start time, faults, settings that must agree, and whom it does not hear
 * well. Of the others it has {@link LastAnswers}. Safe for all threads.
 */
public final class Vitals {
    private static final Logger log = LoggerFactory.getLogger(Vitals.class);

    private final Health health;
    private final Supplier<List<PeerHealth>> peers;
    private final Sessions sessions;
    private final DiskGauge disk;
    private final Map<String, String> settings;
    private final Instant started;
    private final LastAnswers answers;

    /** Answers the other nodes' calls from now on. */
    public Vitals(
            NodeRpc rpc,
            Membership membership,
            Health health,
            Supplier<List<PeerHealth>> peers,
            Sessions sessions,
            AgoraConfig config,
            Ticker ticker) {
        this.peers = peers;
        this.health = health;
        this.sessions = sessions;
        this.disk = DiskGauge.of(config.dataPath());
        this.settings = SettingsDrift.of(config);
        this.started = health.clock().instant();
        this.answers = new LastAnswers("vitals", this::own, rpc, membership, ticker);
    }

    /** What is known of a node; empty when it has not answered lately. */
    Optional<JsonNode> of(NodeId node) {
        return answers.of(node);
    }

    /** How this node is. */
    Health health() {
        return health;
    }

    private List<Trouble> troubles() {
        return health.get().stream().flatMap(Trouble::of).toList();
    }

    /** The live nodes that give no answer, and since when by the ticker. With {@code isFresh} all are asked now, and waited for a second at most. */
    Map<NodeId, Long> unanswered(boolean isFresh) {
        return isFresh ? answers.refresh() : answers.overdue();
    }

    private ObjectNode own() {
        ObjectNode vitals = Json.object().put("sessions", sessions.count()).put("started", started.toString());
        ArrayNode troubles = vitals.putArray("troubles");
        troubles().forEach(trouble -> troubles.add(trouble.json()));
        settings.forEach(vitals.putObject("settings")::put);
        ObjectNode links = vitals.putObject("links");
        peers.get().stream()
                .filter(peer ->
                        peer.state() != PeerHealth.State.HEARD) // Else the status grew with the square of the nodes.
                .forEach(peer ->
                        links.put(peer.node().toString(), peer.state().name().toLowerCase(Locale.ROOT)));
        try {
            DiskSpace space = disk.read();
            vitals.put("diskFree", space.freeBytes()).put("diskTotal", space.totalBytes());
        } catch (IOException unknown) {
            log.debug("the disk does not tell its space: {}", unknown.toString());
        }
        return vitals;
    }
}
