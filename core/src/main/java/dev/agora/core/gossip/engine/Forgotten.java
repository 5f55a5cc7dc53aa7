package dev.agora.core.gossip.engine;

import dev.agora.core.model.NodeId;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Keeps the last fact of each front end that was dropped from the view, so that older news does not bring the front end
 * back. These facts are never spread. Confined to the gossip lane. Source: ADR 72.
 */
final class Forgotten {
    /** Most facts kept; the oldest gives way. */
    private static final int MAX_FACTS = 4096;

    private final SequencedMap<NodeId, PeerFact> facts = new LinkedHashMap<>();

    void add(PeerFact last) {
        facts.putLast(last.id(), last.brief());
        if (facts.size() > MAX_FACTS) {
            facts.pollFirstEntry();
        }
    }

    /** The node is in the view again. */
    void remove(NodeId id) {
        facts.remove(id);
    }

    Optional<PeerFact> find(NodeId id) {
        return Optional.ofNullable(facts.get(id));
    }
}
