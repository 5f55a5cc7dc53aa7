package dev.agora.core.model;

/** Whether a node's rows are up to date, after it has tried to catch up with the cluster. */
public enum Freshness {
    /** They show all that the cluster had acknowledged. */
    NEWEST,
    /** The cluster has confirmed changes that they lack. Other nodes can answer, so this one must not. */
    BEHIND,
    /** No majority has answered, so they may be old. {@code reads.when-isolated} says whether they are read. */
    UNCONFIRMED
}
