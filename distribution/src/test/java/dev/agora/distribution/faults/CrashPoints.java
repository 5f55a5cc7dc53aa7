package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Crashes all nodes again and again at a random sync, rename or unlink, mostly while they start or recover. A crash at a random time rarely falls between two
 * such calls. Source: Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).
 */
record CrashPoints(String name, int nodes) implements DiskFault {
    private static final int MAILS = 20;
    private static final int CRASHES_A_NODE = 4;

    /** Without it, few nodes would live to take a copy of the store. */
    private static final Duration LONGEST_RESPITE = Duration.ofSeconds(10);

    /** A start makes about a hundred such calls. */
    private static final int PERCENT = 1;

    /** What the nodes have to recover from, besides their crashes. */
    private enum Occasion {
        RESTART,
        ALL_COPIED,
        ONE_STORE_REMOVED,
        ONE_WIPED
    }

    /** With the codes of {@code io-errors.c}. */
    private enum Crash {
        JOURNAL_KEPT(-1),
        JOURNAL_LOST(-2),
        KILL(-3);

        private final int code;

        Crash(int code) {
            this.code = code;
        }
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void prepare(List<NodeProcess> processes) throws IOException {
        DiskFault.super.prepare(processes);
        IoErrors.preload(processes);
    }

    @Override
    public void strike(Scene scene) throws IOException {
        scene.awaitMail(MAILS);
        scene.nodes().forEach(NodeProcess::kill);
        scene.tell(bringAboutOccasion(scene).toString());
        Map<NodeProcess, Crash> doomed = new HashMap<>();
        for (NodeProcess node : scene.nodes()) {
            doomed.put(node, startDoomed(scene, node));
        }
        for (int left = CRASHES_A_NODE * nodes; left > 0; left--) {
            Patience.await("a node crashes", () -> crashed(doomed).isPresent());
            NodeProcess node = crashed(doomed).orElseThrow();
            IoErrors.end(node);
            if (doomed.remove(node) != Crash.KILL) {
                DiskFault.disk(node).remount();
            }
            if (left > nodes) {
                doomed.put(node, startDoomed(scene, node));
            } else {
                node.start();
            }
        }
        scene.mark();
        scene.awaitVoters(nodes);
        scene.awaitAlike();
    }

    private Occasion bringAboutOccasion(Scene scene) throws IOException {
        List<Occasion> possible = Stream.of(Occasion.values())
                .filter(each -> nodes > 1 || each != Occasion.ONE_WIPED)
                .toList();
        Occasion occasion = possible.get(scene.random().nextInt(possible.size()));
        switch (occasion) {
            case RESTART -> {}
            case ALL_COPIED -> {
                for (NodeProcess node : scene.nodes()) {
                    Disks.save(node.data());
                    Disks.restore(node.data());
                }
            }
            case ONE_STORE_REMOVED -> Disks.wipe(scene.anyNode().data().resolve("store"));
            case ONE_WIPED -> Disks.wipe(scene.anyNode().data());
        }
        return occasion;
    }

    private static Crash startDoomed(Scene scene, NodeProcess node) throws IOException {
        Crash crash = Crash.values()[scene.random().nextInt(Crash.values().length)];
        node.start();
        if (scene.random().nextInt(3) == 0) {
            scene.pauseUpTo(LONGEST_RESPITE);
        }
        IoErrors.begin(node, "sync,rename,unlink " + crash.code + " " + PERCENT);
        return crash;
    }

    private static Optional<NodeProcess> crashed(Map<NodeProcess, Crash> doomed) {
        return doomed.keySet().stream().filter(node -> !node.isRunning()).findFirst();
    }

    @Override
    public Pattern words() {
        return Pattern.compile("store opened");
    }
}
