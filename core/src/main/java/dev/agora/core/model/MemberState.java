package dev.agora.core.model;

import java.util.Arrays;
import java.util.Optional;

/** State of a member. Of two facts of one incarnation the one of the higher number holds. Stop is not leave: a stopped node stays a voter. */
public enum MemberState {
    /** Answers. */
    ALIVE(0),
    /** Accused of silence; may refute. */
    SUSPECT(1),
    /** Convicted of being dead; a replica is probed on at a falling rate. It may still refute when a partition heals. */
    DOWN(2),
    /** Said that it stops; final for this start of its process. */
    STOPPED(3),
    /** Left for good; final for this start of its process. */
    LEFT(4);

    private final int number;

    MemberState(int number) {
        this.number = number;
    }

    /** Its number on the wire. */
    public int number() {
        return number;
    }

    /** The state of a wire number; empty when this version knows none. */
    public static Optional<MemberState> ofNumber(int number) {
        return Arrays.stream(values()).filter(state -> state.number == number).findFirst();
    }

    /** Whether it counts as present. */
    public boolean isLive() {
        return this == ALIVE || this == SUSPECT;
    }

    /** Whether only a new start of its process can end it. */
    public boolean isFinal() {
        return this == STOPPED || this == LEFT;
    }
}
