package dev.agora.core.runtime;

/** Follows the causes of a failure. Pure. */
public final class Causes {
    private Causes() {}

    /** The failure that the chain began with; the given one when it has no cause. */
    public static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}
