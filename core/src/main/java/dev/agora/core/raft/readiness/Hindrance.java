package dev.agora.core.raft.readiness;

import java.time.Duration;
import java.util.Locale;

/**
 * One cause for which a node does not take mail.
 *
 * @param kind the kind; a node has one cause of each at most
 * @param reason what is the matter and, where there is one, the remedy; a part of a sentence in words for the operator
 * @param age for how long it has lasted
 */
public record Hindrance(Kind kind, String reason, Duration age) {
    /** Kinds of causes, the first one named first. A new one needs a line here and whoever reports it to {@link ReadinessBoard}. */
    public enum Kind {
        /** Since its start the node is not in a cluster, or its replica has not caught up yet. */
        JOINING(true),
        /** The node was in its cluster, and no leader with a majority of the voters is in sight. */
        NO_MAJORITY(true),
        /** The disk of the log completes no write, so the replica learns nothing new. */
        STALLED(true),
        /** The disks have no room for new mail; all else goes on. */
        NO_SPACE(false),
        /** Writes have failed under one leader after another. They are still tried. */
        CHANGING_LEADERS(false);

        private final boolean isCutOff;

        Kind(boolean isCutOff) {
            this.isCutOff = isCutOff;
        }

        /** Whether this node can neither see a write of its own committed, nor know that it shows the newest state. */
        public boolean isCutOff() {
            return isCutOff;
        }

        /** The name in JSON: {@code no-majority}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
