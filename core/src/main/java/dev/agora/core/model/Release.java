package dev.agora.core.model;

/** The release of Agora that this code belongs to. */
public final class Release {
    /** The version that a node reports to operators and to other nodes. */
    public static final String VERSION = "0.1.0";

    private Release() {}
}
