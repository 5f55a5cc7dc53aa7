package dev.agora.core.mail.importing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Runs up to {@value #MOST} steps of an import at once, so that their small changes share entries of the log. No step is interrupted, for that would close the
 * connection on which it reports. Confined to the thread that adds steps, which blocks.
 */
final class SideBySide implements AutoCloseable {
    private static final int MOST = 32;

    private final Queue<CompletableFuture<Void>> underWay = new ArrayDeque<>();

    /** Runs on a virtual thread of its own. */
    interface Step {
        void run() throws IOException;
    }

    /** Begins a step when there is room. @throws IOException when an earlier one has failed, or this thread is interrupted */
    void add(Step step) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the node stops");
        }
        if (underWay.size() == MOST) {
            awaitOldest();
        }
        underWay.add(CompletableFuture.runAsync(
                () -> {
                    try {
                        step.run();
                    } catch (IOException failed) {
                        throw new CompletionException(failed);
                    }
                },
                Thread.ofVirtual().name("import")::start));
    }

    /** Each change of a step has a deadline. */
    private void awaitOldest() throws IOException {
        try {
            underWay.remove().join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    /** Waits for all steps, and then throws what the first of them threw. */
    @Override
    public void close() throws IOException {
        underWay.forEach(step -> step.exceptionally(_ -> null).join());
        while (!underWay.isEmpty()) {
            awaitOldest();
        }
    }
}
