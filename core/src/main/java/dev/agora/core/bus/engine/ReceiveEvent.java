package dev.agora.core.bus.engine;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.util.List;

/** An input of the {@link ReceivingEngine}. */
public sealed interface ReceiveEvent {
    /** A verified frame came by the topic. */
    record Came(Frame frame) implements ReceiveEvent {}

    /**
     * A peer called and reported the last sequence that it published. {@code urgent} says that its coordinator may have
     * lost frames.
     */
    record Told(NodeId node, BootId boot, long last, boolean urgent) implements ReceiveEvent {}

    /** A hello was answered: the echo of the random proves that the boot id runs now. */
    record HelloAnswered(NodeId node, long random, BootId boot, long epoch, long last) implements ReceiveEvent {}

    /** A hello brought no answer. */
    record HelloFailed(NodeId node, long random, String why) implements ReceiveEvent {}

    /**
     * A fetch returned consecutive frames from the first one asked for, or none if the asked node no longer has that
     * frame.
     */
    record Fetched(ReceiveEffect.Fetch fetch, List<Frame> frames) implements ReceiveEvent {
        /** Copies the list. */
        public Fetched {
            frames = List.copyOf(frames);
        }
    }

    /** A fetch brought no answer. */
    record FetchFailed(ReceiveEffect.Fetch fetch, String why) implements ReceiveEvent {}

    /** All other members as membership shows them now. */
    record Members(List<MemberFact> facts) implements ReceiveEvent {
        /** Copies the list. */
        public Members {
            facts = List.copyOf(facts);
        }
    }

    /** Frames may have been missed, of whichever origin: the coordinator reconnected, or payloads were dropped here. */
    record MaybeMissed() implements ReceiveEvent {}

    /** This node's own state was replaced, by an installed snapshot for instance. */
    record TruthReplaced(NodeId self, String why) implements ReceiveEvent {}

    /** Time passed, and this node has published up to {@code position}. Comes at least eight times a heartbeat. */
    record Tick(long position) implements ReceiveEvent {}
}
