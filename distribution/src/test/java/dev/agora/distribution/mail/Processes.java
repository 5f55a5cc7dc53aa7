package dev.agora.distribution.mail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The processes of one cluster, which are killed together. Safe for all threads. */
final class Processes implements AutoCloseable {
    private final List<Process> started = new CopyOnWriteArrayList<>();

    /** Starts one, whose output goes to {@code log}. When that fails, the others end too. */
    void start(Path log, List<String> command) throws IOException {
        try {
            started.add(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start());
        } catch (IOException failed) {
            close();
            throw failed;
        }
    }

    /** The number of the one that was started last. */
    long last() {
        return started.getLast().pid();
    }

    /** Returns when all have ended. Idempotent. */
    @Override
    public void close() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
