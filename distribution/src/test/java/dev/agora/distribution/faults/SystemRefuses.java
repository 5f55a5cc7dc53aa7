package dev.agora.distribution.faults;

import dev.agora.core.runtime.OpenFiles;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Tool;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The system refuses two nodes each new descriptor, thread or read of their jars, while the third one is killed and comes back, so that they need some. Afterwards all must become
 * healthy. A node that ends by itself is started again, as a service manager does; one that runs on is not.
 */
record SystemRefuses(Resource resource) implements IoFault {
    private static final Duration LASTING = Duration.ofSeconds(25);
    private static final int LARGE_MAIL = 100_000;
    private static final Pattern FALSE_ALARM = Pattern.compile("(is|for) damaged|from a backup|set aside");

    /** What the system refuses. */
    enum Resource {
        DESCRIPTORS,
        THREADS,
        CLASSES
    }

    @Override
    public String name() {
        return resource.name().toLowerCase(Locale.ROOT) + "-refused";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws IOException {
        List<Long> printed = LogWords.sizes(scene.nodes());
        scene.deliverAtOnce(1, LARGE_MAIL);
        NodeProcess killed = scene.random().nextBoolean() ? scene.leader() : scene.anyNode();
        List<NodeProcess> others = scene.others(killed);
        try (var _ = refuse(others.getFirst());
                var _ = refuse(others.getLast())) {
            if (resource == Resource.DESCRIPTORS) {
                var _ = new Operator(scene)
                        .tries(List.of(killed), "cluster", "verify"); // Has them open the large mail.
            }
            killed.kill();
            killed.start();
            scene.pause(LASTING);
        }
        scene.tell(others.stream().filter(NodeProcess::isRunning).count() + " of 2 nodes ran on");
        scene.mark();
        new Nemesis(scene).awaitHealthy(nodes());
        scene.awaitAlike();
        String alarm = LogWords.find(scene.nodes(), printed, FALSE_ALARM);
        if (!alarm.isEmpty()) {
            scene.blame("a false alarm: " + alarm);
        }
    }

    /** Returns what ends the refusal. */
    private Closeable refuse(NodeProcess node) throws IOException {
        return switch (resource) {
            case DESCRIPTORS -> {
                limitFiles(node, 3);
                yield () -> limitFiles(node, OpenFiles.most());
            }
            case CLASSES -> {
                IoErrors.begin(node, IoErrors.NO_READS, ".jar");
                yield () -> IoErrors.end(node);
            }
            case THREADS -> {
                IoErrors.begin(node, IoErrors.NO_THREADS, "/");
                yield () -> IoErrors.end(node);
            }
        };
    }

    /** Sets the soft limit. Descriptors that are open stay so. */
    private static void limitFiles(NodeProcess node, int most) throws IOException {
        if (node.isRunning()) {
            Tool.run("prlimit", "--pid=" + node.pid(), "--nofile=" + most + ":");
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile(" (WARN|ERROR) .*(open files|start a thread|own class)");
    }
}
