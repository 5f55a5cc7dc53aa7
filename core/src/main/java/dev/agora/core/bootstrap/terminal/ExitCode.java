package dev.agora.core.bootstrap.terminal;

/** Exit codes of the program. */
public final class ExitCode {
    /** Done. */
    public static final int OK = 0;
    /** It was understood and could not be done. */
    public static final int FAILURE = 1;
    /** The arguments or settings are wrong, or the node was removed from its cluster. Systemd does not start it again. */
    public static final int USAGE = 2;

    /** The node answers, and does not take mail now. */
    public static final int NO_MAIL = 3;

    /** The node answers, and something in the cluster is to be mended. */
    public static final int TROUBLE = 4;

    /** Nobody takes the output any more: 128 + SIGPIPE, as a program ends that this signal ends. */
    public static final int OUTPUT_CLOSED = 141;

    private ExitCode() {}
}
