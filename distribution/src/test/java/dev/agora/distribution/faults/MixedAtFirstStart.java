package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Lets a {@link Nemesis} harm three empty nodes while they form their cluster. */
final class MixedAtFirstStart implements DiskFault {
    private static final Duration LONGEST_STEP = Duration.ofMillis(1500);

    @Override
    public String name() {
        return "mixed-at-first-start";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public boolean strikesAtFirstStart() {
        return true;
    }

    @Override
    public void prepare(List<NodeProcess> nodes) throws IOException {
        DiskFault.super.prepare(nodes);
        Nemesis.prepare(nodes);
    }

    @Override
    public void strike(Scene scene) throws IOException {
        for (NodeProcess node : scene.nodes()) {
            node.start();
        }
        Nemesis nemesis = new Nemesis(scene);
        nemesis.strike(LONGEST_STEP);
        nemesis.awaitHealthy(nodes());
    }
}
