package dev.agora.distribution.faults;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** A cleaner removes the files named like logs on all running nodes, as one job that all machines share would. Later all are killed. */
final class FilesCleaned implements Fault {
    /** A store looks at its files every five seconds. */
    private static final Duration UNTIL_THE_KILL = Duration.ofSeconds(8);

    @Override
    public String name() {
        return "files-cleaned";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        scene.awaitMail(scene.random().nextInt(5, 40));
        scene.mark();
        for (NodeProcess node : scene.nodes()) {
            clean(node.data());
        }
        scene.pause(UNTIL_THE_KILL);
        scene.nodes().forEach(NodeProcess::kill);
        for (NodeProcess node : scene.nodes()) {
            node.start();
        }
    }

    /** The store's write-ahead log and the open segment, by names alone: other files come and go meanwhile, and a walk would stumble over them. */
    private static void clean(Path data) throws IOException {
        for (Path database : DurableFiles.entries(data.resolve("store"), "db-*")) {
            delete(database, "*.log");
        }
        for (Path group : DurableFiles.entries(data.resolve("raft"))) {
            delete(group.resolve("current"), "log_inprogress_*");
        }
    }

    private static void delete(Path folder, String glob) throws IOException {
        for (Path file : DurableFiles.entries(folder, glob)) {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("removed or replaced");
    }
}
