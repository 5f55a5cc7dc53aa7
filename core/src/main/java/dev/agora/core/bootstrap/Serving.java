package dev.agora.core.bootstrap;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Settings;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.LogConfig;
import dev.agora.core.config.load.CoordinatorRules;
import dev.agora.core.node.RunningNode;
import dev.agora.core.node.coordinator.CoordinatorCheck;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.WallClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs a node in this process until it stops or the process is told to end. */
final class Serving {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);

    /** A node that starts again has so many times longer to stop, for nobody waits to kill it. */
    private static final int RESTART_PATIENCE = 4;

    /** A node that starts again may meet the errors of the disk that made it stop. It tries for a minute. */
    private static final int RESTART_TRIES = 30;

    private static final Duration RESTART_PAUSE = Duration.ofSeconds(2);

    private static final Duration TELLING_LIMIT = Duration.ofSeconds(3);

    private final Environment environment;
    private final NodeStarter starter;
    private final Duration stopLimit;
    private volatile boolean isJson; // Published to the threads that print last words.

    Serving(Environment environment, NodeStarter starter) {
        this(environment, starter, STOP_LIMIT);
    }

    Serving(Environment environment, NodeStarter starter, Duration stopLimit) {
        this.stopLimit = stopLimit;
        this.environment = environment;
        this.starter = starter;
    }

    int run(List<String> settings) {
        try {
            CoordinatorCheck coordinator = CoordinatorCheck.ofPlugins();
            CoordinatorRules rules = config -> {
                applyLog(config.log()); // Before a plug-in is asked, for it may log.
                return coordinator.refusals(config);
            };
            return serve(Settings.load(settings, environment, rules, warning -> print(Level.WARN, warning)));
        } catch (CommandFailure failure) {
            tell(failure.getMessage());
            return failure.exitCode();
        }
    }

    /** The process must end even when nobody reads its standard error. */
    private void tell(@Nullable String lastWords) {
        Thread telling = Thread.ofPlatform()
                .daemon()
                .name("last-words")
                .start(() -> print(Level.ERROR, String.valueOf(lastWords)));
        boolean wasInterrupted = Thread.interrupted();
        var _ = Deadline.endsWithin(TELLING_LIMIT, telling);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Prints beside the log, whatever its level, and with the same fields when that is JSON. */
    private void print(Level level, String text) {
        if (isJson) {
            environment
                    .err()
                    .println(JsonNodeFactory.instance
                            .objectNode()
                            .put("timestamp", WallClock.system().instant().toEpochMilli())
                            .put("level", level.name())
                            .put("loggerName", Serving.class.getName())
                            .put("formattedMessage", text));
        } else {
            environment.err().println("agora: " + (level == Level.WARN ? "warning: " : "") + text);
        }
    }

    /** The log is set up by what reads these properties when the first logger is made, which is after this. */
    private void applyLog(LogConfig log) {
        isJson = log.json();
        System.setProperty("agora.log.level", log.level());
        System.setProperty("agora.log.format", log.json() ? "json" : "text");
        JulBridge.install();
    }

    private int serve(AgoraConfig config) {
        RunningNode node = start(config, 1);
        while (serveOnce(node)) {
            node = start(config, RESTART_TRIES);
        }
        return ExitCode.OK;
    }

    private RunningNode start(AgoraConfig config, int tries) {
        for (int tried = 1; ; tried++) {
            try {
                return starter.start(config);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new CommandFailure("interrupted while starting");
            } catch (Exception failed) {
                String words = "the node does not start: " + Causes.words(failed);
                if (tried == tries) {
                    throw new CommandFailure(words);
                }
                LoggerFactory.getLogger(Serving.class).warn("{}; it is tried again", words);
                LockSupport.parkNanos(RESTART_PAUSE.toNanos());
            }
        }
    }

    /** Runs a node until it stops; returns whether it is to start again. */
    private boolean serveOnce(RunningNode node) {
        Thread hook = new Thread(() -> stopBySignal(node), "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        boolean isClosed;
        boolean isProcessEnding;
        try {
            if (!node.isToStartAgain()) {
                Systemd.tellOfStart(environment);
            }
            node.awaitStop();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            isClosed = stop(node, node.isToStartAgain() ? stopLimit.multipliedBy(RESTART_PATIENCE) : stopLimit);
            isProcessEnding = !forget(hook);
        }
        node.failure().ifPresent(why -> {
            throw new CommandFailure(
                    "the node has stopped: " + why, node.isRemoved() ? ExitCode.USAGE : ExitCode.FAILURE);
        });
        boolean startsAgain = !isProcessEnding && node.isToStartAgain();
        if (startsAgain && !isClosed) {
            throw new CommandFailure(
                    "the node cannot start again in this process; look at the device under data.path, and start it");
        }
        return startsAgain;
    }

    private void stopBySignal(RunningNode node) {
        LoggerFactory.getLogger(Serving.class).info("the process is told to end, so the node stops");
        stop(node, stopLimit);
    }

    /** Returns whether the node has closed in time. */
    private boolean stop(RunningNode node, Duration limit) {
        Thread closing = Thread.ofPlatform().daemon().name("closing").start(node::close);
        boolean isClosed = Deadline.endsWithin(limit, closing);
        if (!isClosed && !Thread.currentThread().isInterrupted()) {
            tell("the node did not stop within " + limit.toSeconds() + " s and is ended");
        }
        return isClosed;
    }

    /** Returns false when the process ends already: then the hook is what ended the node. */
    private static boolean forget(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            return false;
        }
    }
}
