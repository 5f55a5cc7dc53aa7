package dev.agora.spi.tck.server;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A process of this machine, with all the processes that it forks. Guarded by itself. */
final class LocalServer implements ServerProcess {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int LOG_SHOWN = 4_000;

    /**
     * Tells the server's process id, and kills it, also a stopped one, when the pipe from this JVM closes: so it ends with the
     * JVM, however that ends. An interrupt from the keyboard ends the waiting, not the shell. The server's descendants are
     * killed too, where {@code pgrep} is installed; a process group would miss those that begin a session, as PostgreSQL's do.
     */
    private static final String WATCHDOG =
            "end() { kill -STOP $1; for child in $(pgrep -P $1); do end $child; done; kill -KILL $1; };"
                    + " trap : INT TERM HUP; \"$@\" >>\"$0\" 2>&1 & pid=$!; echo $pid; cat >/dev/null; end $pid; wait $pid";

    private final ServerPlan plan;
    private final Path log;
    private @Nullable Process watchdog;
    private long pid;

    LocalServer(ServerPlan plan) {
        this.plan = plan;
        this.log = plan.folder().resolve("server.log");
    }

    @Override
    public synchronized void start() {
        if (watchdog != null && isAlive()) {
            return;
        }
        kill();
        List<String> command = new ArrayList<>(List.of("sh", "-c", WATCHDOG, log.toString()));
        command.addAll(plan.command());
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(plan.folder().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            Process started = builder.start();
            watchdog = started;
            BufferedReader output = started.inputReader(StandardCharsets.US_ASCII);
            pid = Long.parseLong(String.valueOf(output.readLine()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await(plan.command().getFirst() + " listens on " + plan.ports() + "; else see " + log)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(this::listens);
    }

    @Override
    public synchronized void kill() {
        List<ProcessHandle> forked = descendants().toList();
        Process running = watchdog;
        watchdog = null;
        if (running == null) {
            return;
        }
        try {
            running.getOutputStream().close();
            if (!running.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException(plan.command() + " of process " + pid + " does not end");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
        forked.forEach(LocalServer::end);
    }

    @Override
    public synchronized void pause() {
        signal("STOP");
        freezeDescendants();
    }

    @Override
    public synchronized void resume() {
        descendants().forEach(child -> send("CONT", child.pid()));
        signal("CONT");
    }

    @Override
    public synchronized void signal(String name) {
        if (watchdog == null) {
            throw new IllegalStateException(plan.command() + " does not run, so it takes no signal " + name);
        }
        int code = send(name, pid);
        if (code != 0) {
            throw new IllegalStateException(
                    "kill -" + name + " " + pid + " ended with " + code + "; the server said: " + said());
        }
    }

    /** It reads the file itself. */
    @Override
    public void update(Path file) {
        if (!Files.exists(file)) {
            throw new IllegalArgumentException(file + " does not exist");
        }
    }

    @Override
    public void close() {
        kill();
    }

    /** Looks again until there is no new process, because one that still ran may have forked. */
    private void freezeDescendants() {
        Set<ProcessHandle> frozen = new HashSet<>();
        List<ProcessHandle> running;
        do {
            running = descendants().filter(frozen::add).toList();
            running.forEach(child -> send("STOP", child.pid()));
        } while (!running.isEmpty());
    }

    /** An ended process has no command. It may count as alive for ever in a container whose first process reaps none. */
    private static void end(ProcessHandle child) {
        child.destroyForcibly();
        await("process " + child.pid() + " ends")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> child.info().command().isEmpty());
    }

    private Stream<ProcessHandle> descendants() {
        Process running = watchdog;
        if (running == null) {
            return Stream.empty();
        }
        return running.children().filter(child -> child.pid() == pid).flatMap(ProcessHandle::descendants);
    }

    /** Returns the exit code of {@code kill}, which is not 0 for a process that has ended meanwhile. */
    private static int send(String signal, long target) {
        try {
            return new ProcessBuilder("sh", "-c", "kill -" + signal + " " + target)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }

    private boolean listens() {
        if (!isAlive()) {
            throw new IllegalStateException(plan.command() + " ended: " + said());
        }
        return plan.ports().stream().allMatch(ServerPorts::takesConnections);
    }

    private boolean isAlive() {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    private String said() {
        try {
            String all = Files.readString(log, StandardCharsets.UTF_8);
            return all.substring(Math.max(0, all.length() - LOG_SHOWN));
        } catch (IOException e) {
            return "its log cannot be read: " + e;
        }
    }
}
