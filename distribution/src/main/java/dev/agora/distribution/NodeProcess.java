package dev.agora.distribution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminClient;
import dev.agora.core.admin.AdminException;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One node as a process of its own. Its process is changed by one thread alone; the rest is safe for all threads. */
public final class NodeProcess {
    /** The {@code cluster.key} of each node that this process starts. */
    public static final String CLUSTER_KEY =
            ClusterKey.generate(RandomSource.secure().bytes(32));

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);
    private static final int END_SECONDS = 20;

    private final int id;
    private final Path log;
    private final String javaOptions;
    /** Arguments are for everybody to read. */
    private final Map<String, String> environment = new ConcurrentHashMap<>(Map.of("AGORA_CLUSTER_KEY", CLUSTER_KEY));

    private volatile Site site;
    private volatile Path data;
    private volatile List<String> settings;
    private @Nullable Process process;

    /** A node that is not started yet; its data and its output are in {@code folder}. */
    public NodeProcess(int id, Site site, Path folder, String javaOptions, List<String> settings) {
        this.id = id;
        this.site = site;
        this.javaOptions = javaOptions;
        this.settings = List.copyOf(settings);
        data = folder.resolve("node-" + id);
        log = folder.resolve("node-" + id + ".log");
    }

    /** Its number among those that this process starts, from 1. */
    public int id() {
        return id;
    }

    /** Where it runs. */
    public Site site() {
        return site;
    }

    NodePorts ports() {
        return site.ports();
    }

    /** The directory of its data. */
    public Path data() {
        return data;
    }

    /** What it printed in all its lives. */
    public Path log() {
        return log;
    }

    /** Has its next start take place elsewhere, with other settings. */
    public void move(Site place, List<String> changed) {
        site = place;
        settings = List.copyOf(changed);
    }

    /** Has its next start use another data directory. */
    public void use(Path directory) {
        data = directory;
    }

    /** A variable of the environment for its next starts. */
    public void environment(String name, String value) {
        environment.put(name, value);
    }

    /** Has its next starts load one more library before all others. */
    public void preload(Path library) {
        environment.merge("LD_PRELOAD", library.toString(), (first, next) -> first + ":" + next);
    }

    /** Starts the process; its output is added to its log. */
    public void start() throws IOException {
        ProcessBuilder builder = Archive.agora(site.command(), arguments(), javaOptions);
        builder.environment().putAll(environment);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        process = builder.start();
    }

    private List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of("serve", "--data.path=" + data));
        site.settings().stream().filter(usual -> !isReplaced(usual)).forEach(arguments::add);
        arguments.addAll(settings);
        return arguments;
    }

    private boolean isReplaced(String setting) {
        String key = setting.substring(0, setting.indexOf('=') + 1);
        return settings.stream().anyMatch(own -> own.startsWith(key));
    }

    /** Kills it as {@code kill -9} does and waits for its end. */
    public void kill() {
        Process running = process;
        if (running != null) {
            awaitEnd(running.destroyForcibly());
        }
    }

    /** Asks it to end, as {@code kill} and a service manager do, and waits until it has. */
    public void stop() {
        Process running = process;
        if (running != null) {
            running.destroy();
            awaitEnd(running);
        }
    }

    private static void awaitEnd(Process ending) {
        ending.onExit().orTimeout(END_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Whether its process lives. */
    public boolean isRunning() {
        Process running = process;
        return running != null && running.isAlive();
    }

    /** The number of its process in the system. Throws when it was not started. */
    public long pid() {
        Process running = process;
        if (running == null) {
            throw new IllegalStateException("node " + id + " was not started, so it has no process");
        }
        return running.pid();
    }

    /** Sends a signal to the process, such as {@code STOP}. */
    public void signal(String name) throws IOException {
        Tool.run("kill", "-" + name, Long.toString(pid()));
    }

    /** What the node says of the cluster; empty while it does not answer. */
    public Optional<JsonNode> status() {
        try {
            return Optional.of(ask("x:Cluster/get", JsonNodeFactory.instance.objectNode()));
        } catch (AdminException notYet) {
            return Optional.empty();
        }
    }

    /** Whether the node says that it leads. */
    public boolean leads() {
        return status().filter(status -> status.path("leader").canConvertToInt()
                        && status.path("leader").asInt() == status.path("node").asInt())
                .isPresent();
    }

    /** Runs a command of {@code bin/agora} for this node; returns what it printed. */
    public String run(String... command) throws IOException {
        return feed("", command);
    }

    /** The same for a command that may read {@code input}. */
    public String feed(String input, String... command) throws IOException {
        List<String> line =
                new ArrayList<>(List.of(Archive.home().resolve("bin/agora").toString()));
        line.addAll(List.of(command));
        line.add("--data.path=" + data);
        return Tool.feed(input, line.toArray(String[]::new));
    }

    /** Sends a command to the node's socket. */
    public JsonNode ask(String command, ObjectNode arguments) throws AdminException {
        return new AdminClient(data, ANSWER_LIMIT).call(command, arguments);
    }
}
