package dev.agora.core.runtime;

/** One client's share of memory for incomplete requests and pending responses. Confined to one thread at a time. */
public interface Allowance {
    /** For those whom other limits bound. */
    Allowance UNBOUNDED = new Allowance() {
        @Override
        public boolean take(long octets) {
            return true;
        }

        @Override
        public void giveBack() {
            // Nothing was counted.
        }
    };

    /** Counts so many octets more, or fewer; false when they are too many now. They are counted all the same, until {@link #giveBack}. */
    boolean take(long octets);

    /** Gives back all that was taken; idempotent. */
    void giveBack();
}
