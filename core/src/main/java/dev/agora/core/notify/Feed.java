package dev.agora.core.notify;

/** The source of a notification: the log or the bus. */
public enum Feed {
    /** This node's own replica applied the change. */
    LOG,
    /** The bus told of it. */
    BUS,

    /** This node accepted the write and has seen it commit. The bus brings it only to the others, and a front end has no log. */
    OWN
}
