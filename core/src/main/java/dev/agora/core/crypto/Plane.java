package dev.agora.core.crypto;

/**
 * The channel that a sealed form belongs to. Each plane has its own keys, so a frame of one plane never opens on the
 * other.
 */
public enum Plane {
    /** Membership datagrams. */
    GOSSIP(1),
    /** Event frames on the topic. */
    BUS(2);

    private final byte code;

    Plane(int code) {
        this.code = (byte) code;
    }

    /** The byte that stands for it on the wire; never changes. */
    byte code() {
        return code;
    }
}
