package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cleaner removes the files named like logs on all running nodes, as one job that all machines share would. Later all are killed. */
final class FilesCleaned implements Fault {
    /** The open segment of the Raft log, and the store's write-ahead log. */
    private static final Pattern LIKE_A_LOG = Pattern.compile("raft/.*/log_inprogress_\\d+|store/.*\\.log");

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

    private static void clean(Path data) throws IOException {
        for (String folder : List.of("store", "raft")) {
            try (Stream<Path> files = Files.walk(data.resolve(folder), 3)) {
                for (Path file : files.toList()) {
                    if (LIKE_A_LOG.matcher(data.relativize(file).toString()).matches()) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("removed or replaced");
    }
}
