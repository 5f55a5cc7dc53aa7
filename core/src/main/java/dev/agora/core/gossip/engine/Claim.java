package dev.agora.core.gossip.engine;

import java.util.stream.Stream;

/** How good a start's claim to its node id is. Of two starts with one id, the one with the later constant stays. */
enum Claim {
    /** It has only just started. */
    NONE(0),
    /** It has served clients, as a lone node does; or others know it, and it has no cluster yet. */
    SERVING(2),
    /** Another node has it in its view. */
    KNOWN(1);

    /** What gossip carries. Earlier versions sent a boolean for {@link #KNOWN}. */
    final int number;

    Claim(int number) {
        this.number = number;
    }

    static Claim of(int number) {
        return Stream.of(values())
                .filter(claim -> claim.number == number)
                .findFirst()
                .orElse(KNOWN);
    }
}
