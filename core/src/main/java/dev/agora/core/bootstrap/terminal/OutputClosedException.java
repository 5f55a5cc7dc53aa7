package dev.agora.core.bootstrap.terminal;

/** Ends a command because nobody takes its output any more, as in {@code agora events tail | head}. */
public final class OutputClosedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Without a stack trace: nobody is shown one. */
    public OutputClosedException() {
        super("the output cannot be written any more", null, false, false);
    }
}
