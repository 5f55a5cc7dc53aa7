package dev.agora.core.bus;

import dev.agora.core.bus.PeerDiagnosis.Surroundings;
import dev.agora.core.bus.engine.PeerView;
import dev.agora.core.model.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tracks how long each peer has shown its fault without a break. Confined to the watch lane. */
final class LastingFaults {
    private final Map<NodeId, Seen> faults = new HashMap<>();

    private record Seen(PeerFault fault, long sinceNanos, boolean isLasting) {}

    /** Notes how a peer is now. */
    void see(PeerView view, Surroundings around) {
        Seen before = faults.remove(view.node());
        PeerFault.of(view, around).ifPresent(fault -> {
            long since = before != null && before.fault == fault ? before.sinceNanos : around.nowNanos();
            faults.put(view.node(), new Seen(fault, since, fault.isLasting(since, around)));
        });
    }

    /** Forgets all peers but these. */
    void retain(List<NodeId> peers) {
        faults.keySet().retainAll(peers);
    }

    /** The gravest fault that lasts, with its remedy; empty when none does. */
    Optional<String> words() {
        return Stream.of(PeerFault.values())
                .filter(fault -> !peers(fault).isEmpty())
                .findFirst()
                .map(fault -> fault.words(peers(fault)));
    }

    private List<NodeId> peers(PeerFault fault) {
        return faults.entrySet().stream()
                .filter(peer -> peer.getValue().fault == fault && peer.getValue().isLasting)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
