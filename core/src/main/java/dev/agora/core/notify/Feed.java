package dev.agora.core.notify;

/** Where a notification came from. */
public enum Feed {
    /** This node's own replica applied the change. */
    LOG,
    /** The bus told of it. */
    BUS,

    /** This node accepted the write and has seen it commit. The bus brings it only to the others, and a front end has no log. */
    OWN
}
