package dev.agora.core.bus.engine;

/**
 * Recognises this node's own frames by their bytes when a coordinator echoes them, which saves decrypting them. Echoes
 * are expected in order. After a lost echo the next one is decrypted, and its sequence says which to expect then. Pure;
 * confined to the bus lane.
 */
public final class Echoes {
    private final Journal sent;
    private long next = 1;

    /** Of the frames that {@code sent} keeps. */
    public Echoes(Journal sent) {
        this.sent = sent;
    }

    /** Whether a payload is the own frame that comes back next; then the one behind it is. */
    public boolean isNext(byte[] payload) {
        if (!sent.isFrame(next, payload)) {
            return false;
        }
        next++;
        return true;
    }

    /** An own frame that was opened came back. */
    public void came(long sequence) {
        next = sequence + 1;
    }
}
